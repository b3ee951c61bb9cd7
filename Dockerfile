# A minimal image that contains only the binary, the public CA certificates and their license notices. make release
# builds the same image without a container engine, from the settings in deploy/packaging/image.json.
#
# The image has no shell, so it has no HEALTHCHECK. Probe it from outside, over HTTPS on port 8443: GET /readyz returns
# 200 when the node can serve requests and 503 otherwise, and GET /healthz is the liveness check.
FROM golang:1.27 AS build
WORKDIR /src
COPY go.mod go.sum ./
COPY internal/gofun/go.mod internal/gofun/
RUN go mod download
COPY . .
RUN deploy/packaging/rootfs.sh /out

FROM scratch
COPY --from=build /out/files /
# Copy the parent of /data, /backups and /tmp, because COPY preserves modes only for a directory's contents.
# With a read-only root file system, mount a tmpfs or an emptyDir at /tmp.
COPY --from=build --chown=65532:65532 /out/volumes /
USER 65532:65532
WORKDIR /
VOLUME /data
# 8443: web pages and API. 7000: traffic between nodes.
EXPOSE 8443 7000
ENTRYPOINT ["/ticketing"]
CMD ["serve", "--data", "/data"]
