# An ensemble for tests. Build it in a folder with the tarball of docs/guides/install.md.
# `docker run -i` takes verbs from standard input. A service container has no input: give it the
# arguments `--control 8080 --control-host 0.0.0.0`. Each client that reaches this port controls the ensemble.
# The container exits with 1 if a property was violated; with --strict, it exits with 3 if nothing happened.
FROM node:26-alpine
COPY zablab.tgz .
RUN npm install --global ./zablab.tgz
EXPOSE 2181 2182 2183 8080
ENTRYPOINT ["zablab", "serve", "--host", "0.0.0.0", "--strict"]
