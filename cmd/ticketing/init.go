package main

import (
	"github.com/spf13/cobra"

	"ticketing/cmd/ticketing/setup"
)

func (a *app) initCommand() *cobra.Command {
	var o setup.Flags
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
	f.StringVar(&o.PublicURL, "public.url", "", "address that visitors use, such as forum.example.org")
	f.StringVar(&o.HTTPS, "https", "", "how HTTPS is provided: "+setup.HTTPSModeNames)
	f.StringVar(&o.TLSCert, "tls.cert", "", "PEM file with the certificate chain, for --https files or for nginx")
	f.StringVar(&o.TLSKey, "tls.key", "", "PEM file with the certificate's private key")
	f.StringVar(&o.Listen, "http", "", "listen address (default: the public port, or 127.0.0.1:8443 behind a proxy)")
	f.StringVar(&o.SMTPServer, "smtp.server", "", "mail server, such as smtp.example.org:587, or none")
	f.StringVar(&o.SMTPUser, "smtp.user", "", "user name at the mail server (default: do not authenticate)")
	f.BoolVar(&o.PasswordStdin, "password-stdin", false, "read the mail password from standard input")
	f.StringVar(&o.SMTPFrom, "smtp.from", "", "sender of emails (default: the user's address, or noreply@HOST)")
	f.StringVar(&o.SMTPCA, "smtp.ca", "", "PEM file with the CA certificates of a private mail server")
	f.StringVar(&o.BackupTo, "backup.to", "",
		"directory, s3://BUCKET/PATH or none (default: /var/backups/ticketing, or beside the data directory)")
	f.StringVar(&o.BackupRecipient, "backup.recipient", "", "age public key (age1…) to encrypt backups to")
	f.StringVar(&o.S3Endpoint, "s3.endpoint", "", "URL of the S3-compatible service, for backups in a bucket")
	f.StringVar(&o.S3Region, "s3.region", "", "region of the bucket (default: ask s3.endpoint)")
	f.StringVar(&o.Config, "config", "", "config file to write (default: /etc/ticketing/node.yaml, or node.yaml)")
	f.StringVar(&o.Data, "data", "", "data directory to create (default: /var/lib/ticketing, or data)")
	f.BoolVar(&o.SkipChecks, "skip-checks", false, "do not connect to the mail server or the bucket")
	f.BoolVar(&o.NoInput, "no-input", false, "never ask, even on a terminal")

	c.RunE = func(c *cobra.Command, _ []string) error {
		target, err := setup.FindInstallation(o.Config, o.Data)
		if err != nil {
			return err
		}
		return setup.Run(c.Context(), a.setupConsole(), target, o)
	}
	return c
}

func (a *app) setupConsole() setup.Console {
	fd, isTerminal := terminal(a.in)
	return setup.Console{
		In:         a.in,
		Out:        a.out,
		Err:        a.err,
		IsTerminal: isTerminal,
		Logger:     a.logger,
		Fatal:      a.fatal,
		ReadHidden: func(prompt string) (string, error) { return a.hidden(fd, prompt) },
		ReadPassword: func(accept func(string) error) error {
			_, err := a.readSecret(secret{name: "password", most: 4096, check: accept}, true)
			return err
		},
	}
}
