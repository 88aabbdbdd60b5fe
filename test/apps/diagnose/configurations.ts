/** Sound files of an ensemble, for tests that change one thing. */
export const cfg = (more = '', servers = 3): string =>
  [
    'tickTime=2000\ninitLimit=10\nsyncLimit=5\ndataDir=/var/lib/zk\nclientPort=2181',
    ...Array.from({ length: servers }, (_, at) => `server.${at + 1}=zk${at + 1}.example:2888:3888`),
    `${more}\n`,
  ].join('\n');

export const service = (publishesUnready: boolean): string => `apiVersion: v1
kind: Service
metadata: { name: peers }
spec: { clusterIP: None, publishNotReadyAddresses: ${publishesUnready}, selector: { app: zk } }
`;

export const STATUS = 'readinessProbe: { exec: { command: [zkServer.sh, status] } }';

export const statefulSet = ({
  policy = '',
  probe = STATUS,
  image = 'zookeeper:3.9.5',
}): string => `apiVersion: apps/v1
kind: StatefulSet
metadata: { name: zk }
spec:
  serviceName: peers
  replicas: 3
  ${policy && `podManagementPolicy: ${policy}`}
  selector: { matchLabels: { app: zk } }
  template:
    metadata: { labels: { app: zk } }
    spec:
      containers:
        - name: zk
          image: ${image}
          command: [bash, -c, 'export ZOO_MY_ID=$((\${HOSTNAME##*-}+1)); exec /docker-entrypoint.sh zkServer.sh start-foreground']
          env:
            - { name: ZOO_SERVERS, value: '${[1, 2, 3].map((id) => `server.${id}=zk-${id - 1}.peers:2888:3888;2181`).join(' ')}' }
            - { name: ZOO_4LW_COMMANDS_WHITELIST, value: 'ruok, mntr' }
          ${probe}
          volumeMounts: [{ name: data, mountPath: /data }, { name: log, mountPath: /datalog }]
  volumeClaimTemplates: [{ metadata: { name: data } }, { metadata: { name: log } }]
`;
