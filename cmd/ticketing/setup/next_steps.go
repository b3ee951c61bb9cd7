package setup

import (
	"fmt"
	"regexp"
	"strings"
)

// A nextStep is an instruction, with the lines to type for it.
type nextStep struct {
	text  string
	lines []string
}

func (s *setup) printNextSteps() error {
	var out strings.Builder
	fmt.Fprintf(&out, "\nThe server for %s is set up. Its settings are in %s.\n", s.cfg.PublicURL, s.target.Config)
	switch {
	case s.cfg.BackupTo == "":
		fmt.Fprintln(&out, "Scheduled backups are off.")
	case s.cfg.BackupRecipient == "":
		fmt.Fprintf(&out, "Daily backups go to %s, without encryption.\n", s.cfg.BackupTo)
	default:
		fmt.Fprintf(&out, "Daily backups go to %s, encrypted.\n", s.cfg.BackupTo)
	}
	if s.cfg.SMTPURL == "" {
		fmt.Fprintln(&out, WithoutMail)
	}

	_, err := fmt.Fprint(s.console.Out, out.String(), formatSteps(s.nextSteps()))
	return err
}

func formatSteps(steps []nextStep) string {
	var out strings.Builder
	fmt.Fprintln(&out, "\nNext steps:")
	for i, step := range steps {
		fmt.Fprintf(&out, "\n%d. %s\n", i+1, strings.ReplaceAll(step.text, "\n", "\n   "))
		for _, line := range step.lines {
			fmt.Fprintf(&out, "     %s\n", line)
		}
	}
	return out.String()
}

const adminStep = "In the admin area, send a test email from the overview, and connect your chat under\n" +
	"Advanced → Integrations, so that you hear of problems even when email is down."

func (s *setup) nextSteps() []nextStep {
	var steps []nextStep
	switch s.https {
	case httpsACME:
		text := fmt.Sprintf("Make sure that %s points to this machine, and that ports 80 and %s are open.",
			s.site.Hostname(), s.publicPort())
		steps = append(steps, nextStep{text: text})
	case httpsProxy:
		steps = append(steps, s.nginxSteps()...)
	}

	if s.target.Service == nil {
		file := shellQuote(s.target.Config)
		return append(steps,
			nextStep{"Start the server. It prints a link at which you create your account:",
				[]string{"ticketing serve --config " + file}},
			nextStep{text: adminStep},
			nextStep{"Check that everything works:", []string{"ticketing status --config " + file}})
	}

	if dir := s.backupDirectory(); dir != "" && !isBelow(dir, s.target.Backups) {
		steps = append(steps, nextStep{"Let the service write its backups. Run sudo systemctl edit ticketing, and add:",
			[]string{"[Service]", fmt.Sprintf("ReadWritePaths=%q", "-"+dir)}})
	}
	return append(steps,
		nextStep{"Start the server:", []string{"sudo systemctl enable --now ticketing"}},
		nextStep{"Create your account at the link in the log, which appears after a few seconds:",
			[]string{"sudo journalctl -u ticketing | grep '/setup?token=' | tail -n 1"}},
		nextStep{text: adminStep},
		nextStep{"Check that everything works:", []string{"sudo ticketing status"}})
}

func (s *setup) nginxSteps() []nextStep {
	file := s.target.besideConfig(nginxFile)
	if s.nginxCert == "" {
		return []nextStep{certificateStep(file, s.site.Hostname()), linkStep(file)}
	}
	return []nextStep{linkStep(file)}
}

func certificateStep(nginxConfig, host string) nextStep {
	return nextStep{
		"Get a certificate for nginx. If you already have one, change the two ssl_certificate lines\nin " +
			nginxConfig + " instead.",
		[]string{"sudo certbot certonly --nginx -d " + host + " --deploy-hook 'systemctl reload nginx'"}}
}

const nginxLink = "/etc/nginx/conf.d/ticketing.conf"

func linkStep(nginxConfig string) nextStep {
	return nextStep{
		"Turn on the nginx configuration. For another proxy, see \"Reverse proxies\" in the manual.",
		[]string{
			"sudo ln -s " + shellQuote(nginxConfig) + " " + nginxLink,
			"sudo nginx -t && sudo systemctl reload nginx",
		}}
}

var plainShellWord = regexp.MustCompile(`^[\w/.:@%+=,-]+$`)

// shellQuote returns a word that a POSIX shell reads as s.
func shellQuote(s string) string {
	if plainShellWord.MatchString(s) {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}
