// Package config defines a node's settings as one flat struct, with defaults and validation. Flags override environment
// variables, which override the configuration file.
package config

import (
	"errors"
	"fmt"
	"net"
	"strconv"
	"strings"
	"time"
)

// Config holds all settings of a node. The koanf tags are the keys in the configuration file. A key's environment
// variable is TICKETING_ followed by the key in uppercase, with underscores for dots. For example,
// TICKETING_CLUSTER_MOVE_RATE sets cluster.move_rate.
type Config struct {
	// Data is the directory that holds everything the node stores. It is created with mode 0700.
	Data string `koanf:"data"`
	// Dev enables development mode, which serves plain HTTP on a loopback address. If ClusterListen is not set and the
	// data directory is empty, the node also creates a single-node cluster.
	Dev bool `koanf:"dev"`
	// HTTP is the listen address (host:port) for the web pages and the API.
	HTTP string `koanf:"http"`
	// Admin is the listen address for metrics and profiles. If it is empty, the listener is disabled. A loopback
	// address requires no authentication. Any other address serves only metrics, uses HTTPS with the main listener's
	// certificate, and requires MetricsToken.
	Admin string `koanf:"admin"`
	// MetricsToken is the bearer token with which a remote Prometheus scrapes metrics. It must have at least 16
	// characters. It can be set only in the environment or a file.
	MetricsToken string `koanf:"metrics.token"`
	// Hosts lists the accepted values of the Host header. A name without a port also matches that name with the port of
	// HTTP. With Dev, loopback names are accepted too. The default is the names in the certificate.
	Hosts []string `koanf:"hosts"`
	// CORSOrigins lists the origins that may call the API from a browser, such as https://app.example.org. These
	// requests use bearer tokens, and cookies are ignored. The entry * matches all origins, and https://*.example.org
	// matches subdomains. Custom app schemes are allowed.
	CORSOrigins []string `koanf:"cors.origins"`
	// TLSCert and TLSKey are the PEM files of a certificate chain and its key. They are reloaded when they change.
	TLSCert string `koanf:"tls.cert"`
	TLSKey  string `koanf:"tls.key"`
	// TLSMin is the minimum TLS version: 1.2 or 1.3.
	TLSMin string `koanf:"tls.min"`
	// HSTS is the max-age of the Strict-Transport-Security header: how long browsers require HTTPS for this host name,
	// on all ports. Zero clears the policy. The header is sent only with a certificate that browsers trust.
	HSTS time.Duration `koanf:"hsts"`
	// ACMEHosts lists the DNS names for which to obtain certificates through ACME. If neither TLSCert nor ACMEHosts is
	// set, the node generates a self-signed certificate on its first start.
	ACMEHosts []string `koanf:"acme.hosts"`
	// ACMEEmail is the optional contact address of the ACME account. Let's Encrypt sends no email to it.
	ACMEEmail string `koanf:"acme.email"`
	// ACMEDirectory is the URL of the certificate authority's ACME directory. The default is Let's Encrypt.
	ACMEDirectory string `koanf:"acme.directory"`
	// ACMEAccount is the external account binding, for certificate authorities that require one: the key ID, a colon,
	// and the HMAC key in base64url. It can be set only in the environment or a file.
	ACMEAccount string `koanf:"acme.account"`
	// Redirect is the address (host:port) of a plain HTTP listener that redirects pages to HTTPS, serves ACME http-01
	// challenges, and rejects all other requests. If it is empty, the listener is disabled.
	Redirect string `koanf:"redirect"`
	// Proxies lists the addresses or networks of the proxies whose X-Forwarded-For and X-Forwarded-Proto headers are
	// trusted.
	Proxies []string `koanf:"proxies"`
	// Limits is a multiplier for the rate limits: 2 doubles them, and 0 disables them, except for the backoff after
	// wrong passwords. With Dev, [Load] defaults it to 0.
	Limits float64 `koanf:"limits"`
	// TraceEndpoint is the URL of an OpenTelemetry collector that accepts OTLP over HTTP. If it is empty, tracing is
	// disabled.
	TraceEndpoint string `koanf:"trace.endpoint"`
	// TraceRatio is the fraction of requests that are traced, from 0 to 1.
	TraceRatio float64 `koanf:"trace.ratio"`
	// Access enables the access log, which has one line per request.
	Access bool `koanf:"access"`
	// Shards is the number of shards per service: a power of two from 1 to 64, fixed when the cluster is created. Zero
	// uses the existing cluster's number. For a new cluster, zero means 4 on a machine with up to four cores or little
	// memory, and 8 otherwise.
	Shards int `koanf:"shards"`
	// NodeID is this node's name in the cluster: 1 to 32 characters from a-z, 0-9 and -, starting with a letter. A
	// standalone node does not need it.
	NodeID string `koanf:"node.id"`
	// ClusterListen is the listen address (host:port) for other nodes. If it is empty, the node runs standalone.
	ClusterListen string `koanf:"cluster.listen"`
	// ClusterAdvertise is the address (host:port) at which other nodes reach this node. The default is ClusterListen.
	ClusterAdvertise string `koanf:"cluster.advertise"`
	// ClusterJoin lists addresses (host:port) of existing nodes. If its data directory is empty, this node joins the
	// cluster through one of them.
	ClusterJoin []string `koanf:"cluster.join"`
	// ClusterToken is the single-use join token. It can be set only in the environment or a file.
	ClusterToken string `koanf:"cluster.token"`
	// ClusterReplication is the number of voting replicas per shard, provided that there are enough nodes: 1, 3 or 5.
	// It is read when the cluster is created.
	ClusterReplication int `koanf:"cluster.replication"`
	// ClusterMoveRate limits the snapshot transfers from this node, such as a new replica's data, in MB (10^6 bytes)
	// per second, from 1 to 10000. While transfers increase commit latency, the node lowers the rate, but not below a
	// sixth of this value.
	ClusterMoveRate int `koanf:"cluster.move_rate"`
	// ClusterCA, ClusterCert and ClusterKey are the cluster's CA certificate, and this node's certificate and key. Each
	// is either inline PEM data, or the path of a PEM file that is reloaded when it changes.
	ClusterCA   string `koanf:"cluster.ca"`
	ClusterCert string `koanf:"cluster.cert"`
	ClusterKey  string `koanf:"cluster.key"`
	// Cache is the size of the block cache that all databases share, in MiB.
	Cache int `koanf:"cache"`
	// DiskTimeout is the time limit for one disk write or sync, from 1s to 10m. After that, the disk counts as failed
	// and the node exits, so that other nodes take over its shards.
	DiskTimeout time.Duration `koanf:"disk.timeout"`
	// MemTable is the size of one database's memtable, in MiB.
	MemTable int `koanf:"memtable"`
	// Memory is a soft limit on the Go heap, in MiB. Zero means up to 75% of the cgroup's or the machine's memory.
	Memory int `koanf:"memory"`
	// Retention is the minimum time for which events are kept, so that consumers can catch up after an outage. It must
	// be at least 20 minutes.
	Retention time.Duration `koanf:"retention"`
	// Queue is the maximum number of requests that can wait for one shard.
	Queue int `koanf:"queue"`
	// Connections is the maximum number of open HTTP connections. It is lowered to fit the limit on open files.
	Connections int `koanf:"connections"`
	// Idle is the keep-alive timeout of HTTP connections, from 1s to 1h. It should be longer than the idle timeout of
	// the load balancer.
	Idle time.Duration `koanf:"idle"`
	// OperatorEmail and OperatorPassword create the first operator if there is none. An existing account with that
	// address is not promoted. They can be set only in the environment or a file.
	OperatorEmail    string `koanf:"operator.email"`
	OperatorPassword string `koanf:"operator.password"`
	// SMTPURL is the URL of the SMTP server: smtp://user:password@host:587 for STARTTLS, or
	// smtps://user:password@host:465 for implicit TLS. If it is empty, no email is sent, and with Dev the links in
	// emails are logged instead. It can be set only in the environment or a file.
	SMTPURL string `koanf:"smtp.url"`
	// SMTPFrom is the sender of emails, such as "Ticketing <noreply@example.org>".
	SMTPFrom string `koanf:"smtp.from"`
	// SMTPCA is a PEM file with the certificate authorities to trust for the SMTP server instead of the system's.
	SMTPCA string `koanf:"smtp.ca"`
	// PublicURL is the base of links in emails, of appeal links and of webhook events, such as https://example.org.
	// By default it is derived from Hosts, and with Dev it is the address of HTTP.
	PublicURL string `koanf:"public.url"`
	// Language is the language of pages for visitors who request no supported language, such as de. The default is
	// English.
	Language string `koanf:"language"`
	// SignUpStrict prevents account enumeration: a sign-up gets the same response whether or not the address is
	// registered, and the address's owner gets an email. Users must confirm their address before they can sign in.
	SignUpStrict bool `koanf:"signup.strict"`
	// StaffMFA requires a second factor for moderators and operators, whatever the admin area says.
	StaffMFA bool `koanf:"staff.mfa"`
	// PasswordMin is the minimum number of characters in a new password, from 8 to 15.
	PasswordMin int `koanf:"password.min"`
	// OIDCIssuer, OIDCClientID, OIDCClientSecret and OIDCLabel are a shorthand for one OpenID Connect provider with
	// default settings, which is named oidc. The secret comes only from the environment or a file.
	OIDCIssuer       string `koanf:"oidc.issuer"`
	OIDCClientID     string `koanf:"oidc.client_id"`
	OIDCClientSecret string `koanf:"oidc.client_secret"`
	OIDCLabel        string `koanf:"oidc.label"`
	// OIDCProviders are identity providers for single sign-on. They can be set only in the environment or a file.
	OIDCProviders []OIDCProvider `koanf:"oidc.providers"`
	// OIDCDisablePasswords turns password sign-in and sign-up off, except for the sign-in of operators.
	OIDCDisablePasswords bool `koanf:"oidc.disable_passwords"`
	// OIDCAllow are the non-public addresses or networks in which providers from the admin area may be called.
	OIDCAllow []string `koanf:"oidc.allow"`
	// ProgramsIdle is the idle timeout of sessions that were created with POST /api/token, from 15m to 8760h.
	ProgramsIdle time.Duration `koanf:"programs.idle"`
	// RulesSigned requires every plugin version to be signed with a trusted key. Other versions are not compiled, and
	// are removed from the rules that already run them. Use the same value on all nodes of a cluster.
	RulesSigned bool `koanf:"rules.signed"`
	// RulesModuleSize is the maximum size of an uploaded module, in KiB, from 64 to 16384. Only the node that receives
	// an upload checks it. Modules that are already stored run on every node.
	RulesModuleSize int `koanf:"rules.module_size"`
	// AnalyzeKeys lists the API keys for /v1alpha1/comments:analyze, each as KEY=RATE with the rate in requests per
	// second. If it is empty, only local clients may call the endpoint, and only with Dev. It can be set only in the
	// environment or a file.
	AnalyzeKeys []string `koanf:"analyze.keys"`
	// AnalyzeKeep stores the content and scores that are sent to /v1alpha1/comments:suggestscore. They serve as labels
	// for backtesting and training the scoring rule. Set it on all nodes of a cluster.
	AnalyzeKeep bool `koanf:"analyze.keep"`
	// WebhooksAllow lists the non-public addresses or networks (CIDR) that webhooks may call. With Dev,
	// loopback addresses are allowed too.
	WebhooksAllow []string `koanf:"webhooks.allow"`
	// ModelsAllow is the same for external models. It is separate because the operators of spaces can create webhooks,
	// and must not reach a local model through them.
	ModelsAllow []string `koanf:"models.allow"`
	// ModelsLocal is the folder that "ticketing model download" has written. It turns on the local model.
	ModelsLocal string `koanf:"models.local"`
	// S3Endpoint and S3Bucket name the S3-compatible bucket that stores images, which a cluster requires. Without them,
	// a single node stores images in Data. S3Bucket may be empty if only BackupTo uses the endpoint.
	S3Endpoint string `koanf:"s3.endpoint"`
	S3Bucket   string `koanf:"s3.bucket"`
	// S3Region is the bucket's region. If it is empty, the node requests the region from the endpoint.
	S3Region string `koanf:"s3.region"`
	// S3Prefix is the path in the bucket below which everything is stored; it may be empty.
	S3Prefix string `koanf:"s3.prefix"`
	// S3AccessKey and S3SecretKey are credentials that may read, write and delete objects. They can be set only in the
	// environment or a file.
	S3AccessKey string `koanf:"s3.access_key"`
	S3SecretKey string `koanf:"s3.secret_key"`
	// BackupTo turns on scheduled backups. It is a directory outside Data, or s3://BUCKET/PATH for a bucket at
	// S3Endpoint. Use the same backup settings on all nodes of a cluster.
	BackupTo string `koanf:"backup.to"`
	// BackupEvery is the time between two scheduled backups, at least 1s.
	BackupEvery time.Duration `koanf:"backup.every"`
	// BackupKeep is the number of scheduled backups to keep, from 1 to 10000.
	BackupKeep int `koanf:"backup.keep"`
	// BackupRecipient is an age public key (age1…). If it is set, scheduled backups are encrypted to it, and include
	// the cluster's signing keys.
	BackupRecipient string `koanf:"backup.recipient"`
	// Log is the lowest level that is logged: debug, info, warn or error.
	Log string `koanf:"log"`
}

// Default returns the default settings.
func Default() Config {
	return Config{
		Data:               "data",
		Cache:              32,
		DiskTimeout:        20 * time.Second,
		MemTable:           8,
		Retention:          time.Hour,
		Queue:              4096,
		Connections:        10_000,
		Idle:               75 * time.Second,
		HSTS:               7 * 24 * time.Hour,
		ClusterReplication: 3,
		ClusterMoveRate:    128,
		TLSMin:             "1.2",
		Limits:             1,
		TraceRatio:         0.01,
		PasswordMin:        8,
		ProgramsIdle:       720 * time.Hour,
		RulesModuleSize:    8192,
		BackupEvery:        24 * time.Hour,
		BackupKeep:         7,
		Log:                "info",
	}
}

// Address returns HTTP or, if it is empty, the default: 127.0.0.1:8080 with Dev, and :8443 otherwise.
func (c Config) Address() string {
	switch {
	case c.HTTP != "":
		return c.HTTP
	case c.Dev:
		return "127.0.0.1:8080"
	}
	return ":8443"
}

// Validate returns an error that lists all invalid settings, one per line. It does not modify the configuration.
func (c Config) Validate() error {
	var errs []error
	fault := func(format string, args ...any) { errs = append(errs, fmt.Errorf(format, args...)) }
	if c.Data == "" {
		fault("data: a directory is required")
	}
	if _, port, err := net.SplitHostPort(c.Address()); err != nil {
		fault("http: %q is not host:port", c.HTTP)
	} else if n, err := strconv.Atoi(port); err != nil || n < 0 || n > 65535 {
		fault("http: %s is not a valid port (0 to 65535)", port)
	}
	if c.Dev && !loopback(c.Address()) {
		fault("http: --dev serves plain HTTP, so this must be a loopback address, such as 127.0.0.1:8080")
	}
	c.validateAdmin(fault)
	c.validateEdge(fault)
	c.validateCluster(fault)
	c.validateOIDC(fault)
	c.validateS3(fault)
	c.validateBackup(fault)
	if c.Shards < 0 || c.Shards > 64 || c.Shards&(c.Shards-1) != 0 {
		fault("shards: %d is not a power of two from 1 to 64, or 0 for the default", c.Shards)
	}
	between := func(key string, n, lo, hi int) {
		if n < lo || n > hi {
			fault("%s: %d is not between %d and %d", key, n, lo, hi)
		}
	}
	between("cache", c.Cache, 1, 1<<20)
	between("memtable", c.MemTable, 1, 1024)
	between("queue", c.Queue, 1, 1<<20)
	between("connections", c.Connections, 1, 1<<20)
	if c.Memory != 0 {
		between("memory", c.Memory, 64, 1<<24)
	}
	if c.DiskTimeout < time.Second || c.DiskTimeout > 10*time.Minute {
		fault("disk.timeout: %v is not between 1s and 10m", c.DiskTimeout)
	}
	if c.Retention < 20*time.Minute {
		fault("retention: %v is less than 20m", c.Retention)
	}
	if (c.OperatorEmail == "") != (c.OperatorPassword == "") {
		fault("operator: set both operator.email and operator.password, or neither")
	}
	between("password.min", c.PasswordMin, 8, 15)
	if c.ProgramsIdle < 15*time.Minute || c.ProgramsIdle > 8760*time.Hour {
		fault("programs.idle: %v is not between 15m and 8760h", c.ProgramsIdle)
	}
	between("rules.module_size", c.RulesModuleSize, 64, 16<<10)
	if _, err := c.AnalyzeRates(); err != nil {
		fault("analyze.keys: %v", err)
	}
	for _, f := range c.mailFaults() {
		fault("%s", f)
	}

	if !strings.Contains(" debug info warn error ", " "+c.Log+" ") {
		fault("log: %q is not debug, info, warn or error", c.Log)
	}
	return errors.Join(errs...)
}

// Redacted returns a copy of the configuration with its secrets hidden, for printing.
func (c Config) Redacted() Config {
	if c.OperatorPassword != "" {
		c.OperatorPassword = "(hidden)"
	}
	for _, secret := range []*string{&c.SMTPURL, &c.ClusterToken, &c.MetricsToken, &c.ACMEAccount, &c.S3SecretKey} {
		if *secret != "" {
			*secret = "(hidden)"
		}
	}

	c.redactOIDC()
	if len(c.AnalyzeKeys) > 0 {
		c.AnalyzeKeys = []string{"(hidden)"}
	}
	if strings.HasPrefix(c.ClusterKey, pemBegin) {
		c.ClusterKey = "(hidden)"
	}
	return c
}
