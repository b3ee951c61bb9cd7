package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"os/signal"
	"runtime"
	"strconv"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"ticketing/cmd/ticketing/display"
	"ticketing/cmd/ticketing/setup"
	"ticketing/config"
	"ticketing/internal/logredact"
	"ticketing/node"
)

// stopTimeout is the time limit for a graceful shutdown. It exceeds gateway.Config.WriteTimeout, which limits a
// response to a client that does not read.
const stopTimeout = 25 * time.Second

// portTimeout is how long a starting server waits for an address that is in use.
const portTimeout = 2 * time.Second

func (a *app) serve() *cobra.Command {
	var file string
	c := &cobra.Command{Use: "serve", Short: "Run the server", Args: between(0, 0)}
	c.Flags().StringVar(&file, "config", "", "YAML config file; flags and environment variables override it")
	configFlags(c.Flags())
	c.RunE = func(c *cobra.Command, _ []string) error {
		cfg, err := config.Load(file, os.Environ(), c.Flags())
		if err != nil {
			return err
		}
		if file == "" && !cfg.Dev {
			a.warnOfUnreadConfig()
		}
		// The first signal starts a graceful shutdown and restores the default handler, so a second signal terminates
		// the process immediately.
		ctx, stop := signal.NotifyContext(c.Context(), os.Interrupt, syscall.SIGTERM)
		defer stop()
		context.AfterFunc(ctx, stop)
		return errors.Join(a.runServer(ctx, cfg), setup.GiveToService(cfg.Data))
	}
	return c
}

// configFlags adds a flag for every setting except the secrets. The flags are named after the configuration keys.
func configFlags(f *pflag.FlagSet) {
	d := config.Default()
	f.String("data", d.Data, "directory where the node stores all of its data")
	f.Bool("dev", d.Dev, "development mode: serve plain HTTP on loopback, and create a single-node cluster if the "+
		"data directory is empty")
	f.String("http", d.HTTP, "listen address for the web interface and API, as host:port (default 127.0.0.1:8080 "+
		"with --dev, otherwise :8443)")
	f.String("admin", d.Admin,
		"listen address for metrics; a loopback address also serves pprof, and any other requires metrics.token")
	f.StringSlice("hosts", d.Hosts, "allowed values of the Host header (default: the names in the certificate)")
	f.StringSlice("cors.origins", d.CORSOrigins, "origins that may call the API from a browser with bearer tokens, "+
		"such as https://app.example.org; * allows all")
	f.String("tls.cert", d.TLSCert,
		"PEM file with the TLS certificate chain (default: a self-signed certificate, generated at first start)")
	f.String("tls.key", d.TLSKey, "PEM file with the TLS private key")
	f.String("tls.min", d.TLSMin, "minimum TLS version: 1.2 or 1.3")
	f.Duration("hsts", d.HSTS, "HSTS max-age, which applies to all ports of the host name; 0 clears it in browsers")
	f.StringSlice("acme.hosts", d.ACMEHosts, "DNS names to obtain certificates for with ACME")
	f.String("acme.email", d.ACMEEmail,
		"contact email address for the ACME account; Let's Encrypt sends no email to it")
	f.String("acme.directory", d.ACMEDirectory, "URL of the ACME directory (default: Let's Encrypt)")
	f.String("redirect", d.Redirect, "listen address for plain HTTP that redirects to HTTPS, as host:port")
	f.StringSlice("proxies", d.Proxies,
		"addresses or networks of trusted reverse proxies, whose X-Forwarded headers are accepted")
	f.Float64("limits", d.Limits,
		"multiplier for rate limits; 0, the default with --dev, disables all but the backoff after failed sign-ins")
	f.String("trace.endpoint", d.TraceEndpoint, "URL of an OpenTelemetry collector (OTLP over HTTP)")
	f.Float64("trace.ratio", d.TraceRatio, "fraction of requests to trace, 0 to 1")
	f.Bool("access", d.Access, "log every request")
	f.Int("shards", d.Shards,
		"number of shards per service, fixed at cluster creation; 0 selects 4 on up to four CPU cores "+
			"or with little memory, otherwise 8")
	f.String("node.id", d.NodeID, "name of this node in the cluster, such as n1")
	f.String("cluster.listen", d.ClusterListen,
		"listen address for traffic between nodes, as host:port; omit it for a standalone node")
	f.String("cluster.advertise", d.ClusterAdvertise,
		"address that other nodes use to reach this node (default: cluster.listen)")
	f.StringSlice("cluster.join", d.ClusterJoin, "addresses of existing cluster nodes to join through, as host:port")
	f.Int("cluster.move_rate", d.ClusterMoveRate,
		"maximum rate at which this node sends snapshots to other nodes, in MB per second")
	f.Int("cluster.replication", d.ClusterReplication,
		"number of voting replicas per shard in a new cluster: 1, 3 or 5")
	f.String("cluster.ca", d.ClusterCA, "PEM file with the cluster CA certificate")
	f.String("cluster.cert", d.ClusterCert, "PEM file with this node's cluster certificate")
	f.String("cluster.key", d.ClusterKey, "PEM file with this node's cluster private key; set the join token as "+
		"cluster.token in the config file or TICKETING_CLUSTER_TOKEN")
	f.Int("cache", d.Cache, "size of the block cache shared by all databases, in MiB")
	f.Duration("disk.timeout", d.DiskTimeout,
		"maximum duration of a disk write or sync before the node treats the disk as failed and exits")
	f.Int("memtable", d.MemTable, "memtable size per database, in MiB")
	f.Int("memory", d.Memory, "soft limit on the Go heap, in MiB; 0 uses up to 75% of cgroup or physical memory")
	f.Duration("retention", d.Retention, "minimum time to retain events; at least 20m")
	f.Int("queue", d.Queue, "maximum number of queued requests per shard")
	f.Int("connections", d.Connections, "maximum number of open HTTP connections")
	f.Duration("idle", d.Idle, "idle timeout for HTTP keep-alive connections")
	f.String("smtp.from", d.SMTPFrom,
		"sender address for email; set the SMTP server as smtp.url in the config file or TICKETING_SMTP_URL")
	f.String("smtp.ca", d.SMTPCA,
		"PEM file with the CA certificates of a private SMTP relay (default: the system's CAs)")
	f.String("public.url", d.PublicURL,
		"base URL for absolute links, such as https://example.org (default: derived from hosts)")
	f.String("language", d.Language, "page language for visitors whose preferred languages are unavailable, such as de")
	f.Bool("staff.mfa", d.StaffMFA, "require two-factor authentication for moderators and operators")
	f.Bool("signup.strict", d.SignUpStrict, "do not reveal at sign-up whether an email address already has an account")
	f.Int("password.min", d.PasswordMin, "minimum length of new passwords, 8 to 15 characters")
	f.String("oidc.issuer", d.OIDCIssuer, "issuer URL of an OpenID Connect provider; for several, use oidc.providers")
	f.String("oidc.client_id", d.OIDCClientID,
		"client ID at oidc.issuer; set oidc.client_secret in the config file or TICKETING_OIDC_CLIENT_SECRET")
	f.String("oidc.label", d.OIDCLabel, "name of oidc.issuer on the sign-in button (default: SSO)")
	f.Bool("oidc.disable_passwords", d.OIDCDisablePasswords,
		"turn off password sign-in and sign-up; operators can still sign in with a password")
	f.StringSlice("oidc.allow", d.OIDCAllow,
		"non-public addresses or networks in which identity providers from the admin area may be called")
	f.Duration("programs.idle", d.ProgramsIdle, "idle timeout for API sessions created with POST /api/token")
	f.Bool("rules.signed", d.RulesSigned,
		"require a signature from a trusted key for every plugin version; use the same value on all nodes")
	f.Int("rules.module_size", d.RulesModuleSize, "maximum size of an uploaded module, in KiB, 64 to 16384")
	f.StringSlice("webhooks.allow", d.WebhooksAllow, "non-public addresses or networks that webhooks may connect to")
	f.StringSlice("models.allow", d.ModelsAllow,
		"non-public addresses or networks in which external models may be called")
	f.String("models.local", d.ModelsLocal,
		"folder from \"ticketing model download\"; turns on the multilingual model; set it on all nodes")
	f.String("s3.endpoint", d.S3Endpoint, "URL of the S3-compatible service that stores images or backups; set "+
		"s3.access_key and s3.secret_key in the config file or the environment")
	f.String("s3.bucket", d.S3Bucket,
		"private bucket for images, which a cluster requires (default: store them in data)")
	f.String("s3.region", d.S3Region, "region of the buckets (default: ask s3.endpoint)")
	f.String("s3.prefix", d.S3Prefix, "path in s3.bucket below which images are stored")
	f.String("backup.to", d.BackupTo, "directory or s3://BUCKET/PATH for scheduled backups (default: make none)")
	f.Duration("backup.every", d.BackupEvery, "time between scheduled backups")
	f.Int("backup.keep", d.BackupKeep, "number of scheduled backups to keep")
	f.String("backup.recipient", d.BackupRecipient,
		"age public key to encrypt scheduled backups to; they then include the signing keys")
	f.Bool("analyze.keep", d.AnalyzeKeep,
		"store comments:suggestscore feedback for backtesting and training the toxicity rule")
	f.String("log", d.Log, "minimum log level: debug, info, warn or error")
}

// runServer serves until ctx is done, and then shuts down gracefully. It does not raise the limit on open files,
// because the Go runtime does.
func (a *app) runServer(ctx context.Context, cfg config.Config) error {
	log := a.logger(cfg)
	defer onHangup(func() {})() // ignore SIGHUP during startup; changed files are reloaded anyway
	// Listen first, so that a port conflict is reported before the time-consuming recovery.
	ln, err := listen(ctx, log, "http", cfg.Address())
	if err != nil {
		return err
	}
	defer ln.Close()
	var admin net.Listener
	if cfg.Admin != "" {
		if admin, err = listen(ctx, log, "admin", cfg.Admin); err != nil {
			return err
		}
		defer admin.Close()
	}
	var plain net.Listener
	if cfg.Redirect != "" {
		if plain, err = listen(ctx, log, "redirect", cfg.Redirect); err != nil {
			return err
		}
		defer plain.Close()
	}
	opts := a.nodeOptions(cfg)
	opts.Fatal = a.restartOrExit
	opts.Listener = ln
	opts.Memory = serverMemory(cfg, readAvailableMemory(), log)
	n, err := node.Open(ctx, cfg, opts)
	if err != nil {
		if ctx.Err() != nil {
			return errors.New("interrupted during startup")
		}
		return err
	}
	if os.Getenv("GOMAXPROCS") == "" { // only after the node has read the number of CPUs
		// A goroutine that returns from fsync can wait up to 10 ms for a scheduler slot, for example behind a
		// compaction. With one extra slot, the kernel decides instead, and it prefers the thread that has run least.
		runtime.GOMAXPROCS(runtime.GOMAXPROCS(0) + 1)
	}
	if fingerprint, authority := n.SelfSigned(); fingerprint != "" {
		fmt.Fprintf(a.err,
			"self-signed certificate, SHA-256 %s; to avoid browser warnings, trust %s\n", fingerprint, authority)
	}
	failed := make(chan error, 3)
	go func() { failed <- n.Serve(ln) }()
	if admin != nil {
		go func() { failed <- serveAdmin(admin, n, cfg) }()
	}
	if plain != nil {
		go func() { failed <- serveRedirect(plain, n) }()
	}
	n.LogWarnings(ln.Addr())
	log.Info("node started", "version", readBuild().Version, "format", n.Format())
	fmt.Fprintf(a.err, "process id %d\nlistening on %s\n", os.Getpid(), n.URL(ln.Addr())) // scripts parse these lines
	go func() {
		if link := n.SetupLink(ctx, n.SetupURL(ln.Addr())); link != "" {
			fmt.Fprintf(a.err, "no operator account exists yet; create one at %s\n", link)
		}
	}()
	go n.Renew(ctx)
	defer onHangup(n.Reload)()
	select {
	case <-ctx.Done():
		log.Info("stopping")
	case err = <-failed:
	}
	deadline, cancel := context.WithTimeout(context.Background(), stopTimeout)
	defer cancel()
	return errors.Join(err, n.Close(deadline))
}

// fatal exits the process immediately, because no code may acknowledge or flush a write after a storage error. Only the
// first error is printed, since later errors are its consequences.
func (a *app) fatal(err error) {
	a.ending.Lock()
	fmt.Fprintln(a.err, "ticketing: "+logredact.Text(display.OneLine(err)))
	shutDownSockets()
	os.Exit(exitCode(err))
}

// shutDownSockets shuts down all connections and listeners. A process cannot exit while one of its threads is blocked
// on a failing disk, and the kernel would meanwhile accept connections that get no response.
func shutDownSockets() {
	open, _ := os.ReadDir("/proc/self/fd")
	for _, e := range open {
		if fd, err := strconv.Atoi(e.Name()); err == nil && fd > 2 {
			_ = syscall.Shutdown(fd, syscall.SHUT_RDWR) // fails harmlessly if fd is not a socket
		}
	}
}

// logger returns a text logger with --dev, and a JSON logger otherwise.
func (a *app) logger(cfg config.Config) *slog.Logger {
	var level slog.Level
	_ = level.UnmarshalText([]byte(cfg.Log)) // checked by Config.Validate
	opts := &slog.HandlerOptions{Level: level}
	log := slog.New(slog.NewJSONHandler(a.err, opts))
	if cfg.Dev {
		log = slog.New(slog.NewTextHandler(a.err, opts))
	}
	if cfg.Clustered() {
		log = log.With("self", cfg.NodeID) // the logs of several nodes are often collected together
	}
	return logredact.Logger(log)
}

// listen opens a listener, and retries briefly if the address is in use. The address of a killed server becomes free
// only after the kernel has reclaimed its memory.
func listen(ctx context.Context, log *slog.Logger, key, address string) (net.Listener, error) {
	ln, err := net.Listen("tcp", address)
	if errors.Is(err, syscall.EADDRINUSE) {
		log.Debug("address is in use; retrying", "setting", key, "address", address)
		waiting, cancel := context.WithTimeout(ctx, portTimeout)
		defer cancel()
		again := time.NewTicker(portTimeout / 40)
		defer again.Stop()
		for errors.Is(err, syscall.EADDRINUSE) && waiting.Err() == nil {
			select {
			case <-again.C:
				ln, err = net.Listen("tcp", address)
			case <-waiting.Done():
			}
		}
	}
	switch {
	case errors.Is(err, syscall.EADDRINUSE):
		return nil, fmt.Errorf("%s: %s is in use; is another server running?", key, address)
	case err != nil:
		return nil, fmt.Errorf("%s: cannot listen on %s: %w", key, address, err)
	}
	return ln, nil
}
