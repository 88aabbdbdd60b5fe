export const story = 'pair.yaml';
export const always = ({ servers }) => servers.every((server) => !server.exists('/a'));
