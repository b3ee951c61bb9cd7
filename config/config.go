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

// Config is every setting of a node. Keys in files are the koanf tags; environment variables are TICKETING_ and the key in upper case,
// with _ for a dot: TICKETING_CLUSTER_MOVE_RATE is cluster.move_rate.
type Config struct {
	// Data is the directory that holds everything the node stores. It is created with mode 0700.
	Data string `koanf:"data"`
	// Dev is for a laptop: plain HTTP on loopback, and without ClusterListen a cluster of one node is created in an empty data directory.
	Dev bool `koanf:"dev"`
	// HTTP is the address of pages and API, host:port.
	HTTP string `koanf:"http"`
	// Admin is the address of metrics and profiles; empty: none. On a loopback address everybody on this machine may
	// ask. Any other serves metrics only, by HTTPS with the certificate of pages, to whoever has MetricsToken.
	Admin string `koanf:"admin"`
	// MetricsToken is the bearer token with which a Prometheus elsewhere asks for metrics, of 16 characters at least.
	// Only from the environment or a file.
	MetricsToken string `koanf:"metrics.token"`
	// Hosts are the values of the Host header that are answered, besides loopback names in Dev; a name without a port also stands for the
	// name with HTTP's port. Empty: the names of the certificate.
	Hosts []string `koanf:"hosts"`
	// CORSOrigins are those whose pages may use the API from the browser, with bearer tokens, such as https://app.example.org; * stands for all.
	// Cookies never count there. https://*.example.org matches subdomains, and apps may have schemes of their own.
	CORSOrigins []string `koanf:"cors.origins"`
	// TLSCert and TLSKey are PEM files: a certificate chain and its key. They are read again when they change.
	TLSCert string `koanf:"tls.cert"`
	TLSKey  string `koanf:"tls.key"`
	// TLSMin is the lowest version of TLS that is spoken: 1.2 or 1.3.
	TLSMin string `koanf:"tls.min"`
	// HSTS is for how long browsers that have been here by HTTPS insist on it, for this host name on all its ports; 0 makes them forget it. It
	// is sent only with a certificate that they trust.
	HSTS time.Duration `koanf:"hsts"`
	// ACMEHosts are the DNS names to get certificates for by ACME. With neither files nor ACME, a certificate is made at the first start.
	ACMEHosts []string `koanf:"acme.hosts"`
	// ACMEEmail is the address for the account with the certificate authority; may be empty. Let's Encrypt writes
	// nothing there.
	ACMEEmail string `koanf:"acme.email"`
	// ACMEDirectory is the URL of the authority's ACME directory; empty: Let's Encrypt.
	ACMEDirectory string `koanf:"acme.directory"`
	// ACMEAccount binds the ACME account to one that the authority knows already, where it asks for that: the key's ID, a
	// colon, and the HMAC key in base64url. Only from the environment or a file.
	ACMEAccount string `koanf:"acme.account"`
	// Redirect is the address, host:port, of a plain HTTP listener that sends pages to HTTPS, refuses everything else, and answers ACME's
	// http-01; empty: none.
	Redirect string `koanf:"redirect"`
	// Proxies are the networks (CIDR) of the proxies in front, whose X-Forwarded-For and X-Forwarded-Proto are believed.
	Proxies []string `koanf:"proxies"`
	// Limits scales the rate limits: 2 allows twice as much, 0 turns them off but for the back-off after wrong passwords, as [Load] does with
	// Dev if nobody sets them.
	Limits float64 `koanf:"limits"`
	// TraceEndpoint is the URL of an OpenTelemetry collector that takes OTLP over HTTP; empty: no traces.
	TraceEndpoint string `koanf:"trace.endpoint"`
	// TraceRatio is the part of the requests that is traced, 0 to 1.
	TraceRatio float64 `koanf:"trace.ratio"`
	// Access turns the access log on, a line for every request.
	Access bool `koanf:"access"`
	// Shards is the number of shards of every service: a power of two, 1…64, fixed when the cluster is created. 0: what the cluster has,
	// and for a new one 4 on a machine with up to four cores or little memory, else 8.
	Shards int `koanf:"shards"`
	// NodeID is this node's name in the cluster: 1 to 32 of a-z, 0-9 and -, a letter first. Only a node of a cluster needs one.
	NodeID string `koanf:"node.id"`
	// ClusterListen is the address, host:port, where other nodes connect; empty: this node is alone.
	ClusterListen string `koanf:"cluster.listen"`
	// ClusterAdvertise is the address, host:port, where the other nodes reach this one; default ClusterListen.
	ClusterAdvertise string `koanf:"cluster.advertise"`
	// ClusterJoin are addresses, host:port, of nodes of the cluster, one of which takes this node in when its data directory is empty.
	ClusterJoin []string `koanf:"cluster.join"`
	// ClusterToken is what a node joins with, once. Only from the environment or a file.
	ClusterToken string `koanf:"cluster.token"`
	// ClusterReplication is how many replicas of a shard have a vote, where there are enough nodes: 1, 3 or 5. It is read when the cluster is
	// created.
	ClusterReplication int `koanf:"cluster.replication"`
	// ClusterMoveRate bounds the copies that this node sends to others, such as a new replica's data, in MB (10^6 bytes) a second, 1…10000. While
	// they make commits take longer, they get less, but a sixth at least.
	ClusterMoveRate int `koanf:"cluster.move_rate"`
	// ClusterCA, ClusterCert and ClusterKey are the authority of the cluster, and this node's certificate and key: PEM files, which are read
	// again when they change, or the PEM text itself.
	ClusterCA   string `koanf:"cluster.ca"`
	ClusterCert string `koanf:"cluster.cert"`
	ClusterKey  string `koanf:"cluster.key"`
	// Cache is the size of the block cache that all databases share, in MiB.
	Cache int `koanf:"cache"`
	// DiskTimeout is how long one write or sync of the disk may take, 1s…10m. A disk that has not answered by then has failed: the node ends, so
	// that others lead what it led.
	DiskTimeout time.Duration `koanf:"disk.timeout"`
	// MemTable is the size of one database's memtable, in MiB.
	MemTable int `koanf:"memtable"`
	// Memory is a soft limit on the memory of the Go heap, in MiB; 0: 75 % of the cgroup's limit, if there is one.
	Memory int `koanf:"memory"`
	// Retention is how long events are kept at least, so that consumers may be away; not below 20 minutes.
	Retention time.Duration `koanf:"retention"`
	// Queue is how many requests wait for one shard at most.
	Queue int `koanf:"queue"`
	// Connections is how many HTTP connections are open at most; it is lowered to fit the limit on open files.
	Connections int `koanf:"connections"`
	// Idle is how long an HTTP connection stays open between two requests, 1s…1h: longer than a load balancer in front keeps its side.
	Idle time.Duration `koanf:"idle"`
	// OperatorEmail and OperatorPassword create the first operator when there is none. An account that has the address already gets no role by it.
	// Only from the environment or a file.
	OperatorEmail    string `koanf:"operator.email"`
	OperatorPassword string `koanf:"operator.password"`
	// SMTPURL is the mail server: smtp://user:password@host:587 with STARTTLS, smtps://user:password@host:465 with TLS from the first
	// byte; empty: no mail is sent, and with Dev the links that mails would carry are logged. Only from the environment or a file.
	SMTPURL string `koanf:"smtp.url"`
	// SMTPFrom is the sender of mails, such as "Ticketing <noreply@example.org>".
	SMTPFrom string `koanf:"smtp.from"`
	// SMTPCA is a PEM file with the certificate authorities to trust for the SMTP server instead of the system's.
	SMTPCA string `koanf:"smtp.ca"`
	// PublicURL is the base of links in emails, of appeal links and of webhook events, such as https://example.org.
	// By default it is derived from Hosts, and with Dev it is the address of HTTP.
	PublicURL string `koanf:"public.url"`
	// Language is that of pages for whoever asks for none that there is, such as de; empty: English.
	Language string `koanf:"language"`
	// SignUpStrict makes a sign-up answer the same whether the e-mail has an account or not; the owner gets a mail. An account is signed in
	// to only after its e-mail is confirmed.
	SignUpStrict bool `koanf:"signup.strict"`
	// StaffMFA requires a second factor for moderators and operators, whatever the admin area says.
	StaffMFA bool `koanf:"staff.mfa"`
	// PasswordMin is how many characters a new password has at least, 8…15.
	PasswordMin int `koanf:"password.min"`
	// OIDCIssuer, OIDCClientID, OIDCClientSecret and OIDCLabel are a shorthand for one OpenID Connect provider with
	// default settings, which is named oidc. The secret comes only from the environment or a file.
	OIDCIssuer       string `koanf:"oidc.issuer"`
	OIDCClientID     string `koanf:"oidc.client_id"`
	OIDCClientSecret string `koanf:"oidc.client_secret"`
	OIDCLabel        string `koanf:"oidc.label"`
	// OIDCProviders are identity providers for single sign-on. Only from the environment or a file.
	OIDCProviders []OIDCProvider `koanf:"oidc.providers"`
	// OIDCDisablePasswords turns password sign-in and sign-up off, except for the sign-in of operators.
	OIDCDisablePasswords bool `koanf:"oidc.disable_passwords"`
	// OIDCAllow are the non-public networks (CIDR) in which providers from the admin area may be called.
	OIDCAllow []string `koanf:"oidc.allow"`
	// ProgramsIdle is how long programs that sign in with POST /api/token stay signed in without asking for anything, 15m…8760h.
	ProgramsIdle time.Duration `koanf:"programs.idle"`
	// RulesSigned makes every rule take only versions with a signature of a known key: others are not even compiled, and what judges without
	// one is taken from its rule. All nodes of a cluster should have the same.
	RulesSigned bool `koanf:"rules.signed"`
	// RulesModuleSize is how large an uploaded module may be, in KiB, 64…16384. What counts is the setting of the node that takes the upload:
	// modules that are there already are used everywhere.
	RulesModuleSize int `koanf:"rules.module_size"`
	// AnalyzeKeys are the keys with which programs have texts scored at /v1alpha1/comments:analyze, each KEY=RATE, where the rate is requests a
	// second. Without any, only programs on this machine may ask, and only with Dev. Only from the environment or a file.
	AnalyzeKeys []string `koanf:"analyze.keys"`
	// AnalyzeKeep keeps the texts and scores that are sent to /v1alpha1/comments:suggestscore: backtests of the rule that scores texts have them
	// as labels, and it learns from them. Set it on all nodes of a cluster.
	AnalyzeKeep bool `koanf:"analyze.keep"`
	// WebhooksAllow are networks (CIDR) that webhooks may call though they are not public: private ones and the like. With
	// Dev this machine may be called, too.
	WebhooksAllow []string `koanf:"webhooks.allow"`
	// ModelsAllow is the same for external models. It is separate because the operators of spaces can create webhooks,
	// and must not reach a local model through them.
	ModelsAllow []string `koanf:"models.allow"`
	// ModelsLocal is the folder that "ticketing model download" has written. It turns on the local model.
	ModelsLocal string `koanf:"models.local"`
	// S3Endpoint and S3Bucket name the S3-compatible bucket that stores images, which a cluster requires. Without them,
	// a single node stores images in Data.
	S3Endpoint string `koanf:"s3.endpoint"`
	S3Bucket   string `koanf:"s3.bucket"`
	// S3Region is the bucket's region; empty: the endpoint is asked for it.
	S3Region string `koanf:"s3.region"`
	// S3Prefix is the path in the bucket below which everything is stored; it may be empty.
	S3Prefix string `koanf:"s3.prefix"`
	// S3AccessKey and S3SecretKey may read, write and delete objects. Only from the environment or a file.
	S3AccessKey string `koanf:"s3.access_key"`
	S3SecretKey string `koanf:"s3.secret_key"`
	// Log is the lowest level that is logged: debug, info, warn or error.
	Log string `koanf:"log"`
}

// Default returns the settings of a node that was told nothing.
func Default() Config {
	return Config{Data: "data", Cache: 32, DiskTimeout: 20 * time.Second, MemTable: 8, Memory: 0, Retention: time.Hour, Queue: 4096,
		Connections: 10_000, Idle: 75 * time.Second, HSTS: 7 * 24 * time.Hour, ClusterReplication: 3, ClusterMoveRate: 128, TLSMin: "1.2", Limits: 1, TraceRatio: 0.01, PasswordMin: 8, ProgramsIdle: 720 * time.Hour, RulesModuleSize: 4096, Log: "info"}
}

// Address returns HTTP, or its default: loopback for Dev, every interface otherwise.
func (c Config) Address() string {
	switch {
	case c.HTTP != "":
		return c.HTTP
	case c.Dev:
		return "127.0.0.1:8080"
	}
	return ":8443"
}

// Validate reports every fault at once, one a line. It changes nothing.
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

// Redacted returns the config without its secrets, for printing.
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
