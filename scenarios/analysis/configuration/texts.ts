/** The risks of a configuration, and why one cannot be used. */
import { sayInEach } from '../../text/translated.ts';
import { chinese } from './zh-CN/texts.ts';

export const english = {
  forceSync: () => 'forceSync=no: a power failure can lose writes that were answered. Remove the line',
  oneServer: () =>
    'One server: while it is down there is no service, and with its disk all data are lost. Run three servers',
  twoServers: () => 'Two servers: the loss of either stops the service. Run three servers',
  oneMachine: () => 'All servers are on one machine, and fail together with it',
  temporaryData: (p: { key: string }) =>
    `${p.key} is a temporary directory: a reboot or a cleaning job deletes the data. Move it`,
  longInitLimit: (p: { time: string }) =>
    `initLimit counts ticks, not milliseconds: a leader without followers blocks the ensemble for ${p.time}. 10 is usual`,
  longSyncLimit: (p: { time: string }) =>
    `syncLimit × tickTime is ${p.time}: that long a lost leader goes unnoticed, and clients of a server that is cut off keep believing in their locks`,
  shortSyncLimit: (p: { time: string }) =>
    `syncLimit × tickTime is only ${p.time}: an ordinary pause of the JVM causes an election`,
  noPurging: () =>
    'Old snapshots and logs are never purged, and fill the disk. Set autopurge.purgeInterval=1, unless a job of yours removes them',
  helmValues: () =>
    'these are the values of a Helm chart: pass the output of "helm template", or the zoo.cfg of a running server',
  noSettings: () =>
    'no settings of ZooKeeper were found here: pass the zoo.cfg of a running server ("kubectl exec POD -- cat /conf/zoo.cfg")',
  notYaml: (p: { why: string }) => `this is not YAML: ${p.why}`,
  notMounted: (p: { path: string }) => `this service reads ${p.path}, which is not here: pass that file`,
  noDynamicFile: (p: { path: string }) =>
    `the servers are listed in "${p.path}", which is not here: pass that file, too`,
  template: (p: { found: string }) =>
    `this is a template, and "${p.found}" has no value here: pass the output of "helm template" or "docker compose config", or the zoo.cfg of a running server`,
};

export const configurationText = sayInEach(english, chinese);
