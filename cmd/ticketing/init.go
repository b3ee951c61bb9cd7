package main

import (
	"context"
	"net/url"

	"github.com/spf13/cobra"

	"ticketing/config"
)

// initFlags are the answers that were given on the command line. An empty string means that there is none.
type initFlags struct {
	config, data                       string
	publicURL, https, listen           string
	tlsCert, tlsKey                    string
	smtpServer, smtpUser, smtpFrom     string
	smtpCA                             string
	backupTo, backupRecipient          string
	s3Endpoint, s3Region               string
	passwordStdin, skipChecks, noInput bool
}

// setup collects the answers for a new single node, and then creates it.
type setup struct {
	app    *app
	flags  initFlags
	dialog dialog
	target installation

	cfg   config.Config // the answers so far; valid after each question
	site  *url.URL      // the public address
	https httpsMode

	nginxCert, nginxKey string // empty for the files that certbot writes
}

func (a *app) initCommand() *cobra.Command {
	var o initFlags
	c := &cobra.Command{
		Use:   "init",
		Short: "Set up a new server: its address, HTTPS, email and backups",
		Args:  between(0, 0),
		Long: `Set up a new server. The command asks for the public address, how HTTPS is provided, the mail
server, and where to store backups. It then writes the configuration, creates the data directory,
and prints what to run next. It never overwrites anything, and a failed run leaves nothing behind.

With the Debian package, run it with sudo. It then sets up the system service, in /etc/ticketing,
/var/lib/ticketing and /var/backups/ticketing. Otherwise it uses the current directory.

Scripts pass --public.url, --https and --smtp.server, and the other questions get their defaults.
Secrets have no flags. The mail password comes from standard input or TICKETING_SMTP_PASSWORD, and
a bucket's keys from TICKETING_S3_ACCESS_KEY and TICKETING_S3_SECRET_KEY.`,
		Example: `  sudo ticketing init
  sudo ticketing init --public.url forum.example.org --https acme --smtp.server none
  sudo ticketing init --public.url forum.example.org --https proxy --backup.recipient "$AGE_PUBLIC_KEY" \
      --smtp.server smtp.example.org:587 --smtp.user forum@example.org --password-stdin < password.txt
  ticketing init --config node.yaml --data data`,
	}

	f := c.Flags()
	f.SortFlags = false
	f.StringVar(&o.publicURL, "public.url", "", "address that visitors use, such as forum.example.org")
	f.StringVar(&o.https, "https", "", "how HTTPS is provided: "+httpsModeNames)
	f.StringVar(&o.tlsCert, "tls.cert", "", "PEM file with the certificate chain, for --https files or for nginx")
	f.StringVar(&o.tlsKey, "tls.key", "", "PEM file with the certificate's private key")
	f.StringVar(&o.listen, "http", "", "listen address (default: the public port, or 127.0.0.1:8443 behind a proxy)")
	f.StringVar(&o.smtpServer, "smtp.server", "", "mail server, such as smtp.example.org:587, or none")
	f.StringVar(&o.smtpUser, "smtp.user", "", "user name at the mail server (default: do not authenticate)")
	f.BoolVar(&o.passwordStdin, "password-stdin", false, "read the mail password from standard input")
	f.StringVar(&o.smtpFrom, "smtp.from", "", "sender of emails (default: the user's address, or noreply@HOST)")
	f.StringVar(&o.smtpCA, "smtp.ca", "", "PEM file with the CA certificates of a private mail server")
	f.StringVar(&o.backupTo, "backup.to", "",
		"directory, s3://BUCKET/PATH or none (default: /var/backups/ticketing, or beside the data directory)")
	f.StringVar(&o.backupRecipient, "backup.recipient", "", "age public key (age1…) to encrypt backups to")
	f.StringVar(&o.s3Endpoint, "s3.endpoint", "", "URL of the S3-compatible service, for backups in a bucket")
	f.StringVar(&o.s3Region, "s3.region", "", "region of the bucket (default: ask s3.endpoint)")
	f.StringVar(&o.config, "config", "", "config file to write (default: /etc/ticketing/node.yaml, or node.yaml)")
	f.StringVar(&o.data, "data", "", "data directory to create (default: /var/lib/ticketing, or data)")
	f.BoolVar(&o.skipChecks, "skip-checks", false, "do not connect to the mail server or the bucket")
	f.BoolVar(&o.noInput, "no-input", false, "never ask, even on a terminal")

	c.RunE = func(c *cobra.Command, _ []string) error {
		target, err := findInstallation(o.config, o.data)
		if err != nil {
			return err
		}
		return a.runInit(c.Context(), target, o)
	}
	return c
}

func (a *app) runInit(ctx context.Context, target installation, flags initFlags) error {
	if _, err := target.checkUnused(); err != nil {
		return err
	}

	s := &setup{app: a, flags: flags, dialog: newDialog(a, flags), target: target, cfg: config.Default()}
	s.cfg.Data = target.data
	s.dialog.explain("This sets up a new server in " + target.data + ". Nothing is written before the last answer.\n" +
		"Press Enter to accept a [default], or Ctrl-C to cancel.")

	if err := s.askAddress(); err != nil {
		return err
	}
	if err := s.askHTTPS(); err != nil {
		return err
	}
	if err := s.askMail(ctx); err != nil {
		return err
	}
	if err := s.askBackups(ctx); err != nil {
		return err
	}

	if err := s.create(); err != nil {
		return err
	}
	return s.printNextSteps()
}

// change applies an answer to the settings, unless the server would refuse the result.
func (s *setup) change(apply func(*config.Config)) error {
	changed := s.cfg
	apply(&changed)
	if err := changed.Validate(); err != nil {
		return err
	}
	s.cfg = changed
	return nil
}
