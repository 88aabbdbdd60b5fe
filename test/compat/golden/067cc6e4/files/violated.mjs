export default { story: 'crash.yaml', always: ({ servers }) => servers.every(({ epoch }) => epoch < 2) };
