# A minimal image that contains only the binary and the public CA certificates.
#
# The image has no shell, so it has no HEALTHCHECK. Probe it from outside, over HTTPS on port 8443: GET /readyz returns 200 when the node
# can serve requests and 503 otherwise, and GET /healthz is the liveness check.
FROM golang:1.26 AS build
WORKDIR /src
COPY go.mod go.sum ./
COPY internal/gofun/go.mod internal/gofun/
RUN go mod download
COPY . .
RUN CGO_ENABLED=0 go build -trimpath -ldflags='-s -w' -o /out/ticketing ./cmd/ticketing \
	&& install -d -m 0700 /out/volumes/data \
	&& install -d -m 0700 /out/volumes/backups \
	&& install -d -m 1777 /out/volumes/tmp

FROM scratch
# Used to verify ACME servers, SMTP servers and trace collectors.
COPY --from=build /etc/ssl/certs/ca-certificates.crt /etc/ssl/certs/ca-certificates.crt
COPY --from=build /out/ticketing /ticketing
# A new volume inherits the owner and mode of /data. Copy the parent: COPY preserves modes only for a directory's contents.
# The same goes for a volume at /backups, for backup.to.
# Imports and config check need /tmp. With a read-only root file system, mount a tmpfs or an emptyDir there.
COPY --from=build --chown=65532:65532 /out/volumes /
USER 65532:65532
WORKDIR /
VOLUME /data
# 8443: web pages and API. 7000: traffic between nodes.
EXPOSE 8443 7000
ENTRYPOINT ["/ticketing"]
CMD ["serve", "--data", "/data"]
