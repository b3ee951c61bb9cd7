package setup

import (
	"cmp"
	"net/url"
	"os"
	"regexp"
	"strings"

	"ticketing/config"
)

var nginxCertificate = regexp.MustCompile(`(?m)^\s*ssl_certificate\s+"?([^";]+)"?;`)

// StepsAfterRestore returns what remains to be done until the system service runs with its restored data, also after a
// reboot. It returns "" unless the caller is root.
func StepsAfterRestore(cfg config.Config) string {
	service := findServiceAccount()
	if service == nil || os.Geteuid() != 0 {
		return ""
	}
	i := serviceInstallation(service)

	var steps []nextStep
	if setsOnlyData(i.Config, cfg.Data) {
		steps = append(steps, nextStep{
			"The backup has no settings. Copy your saved /etc/ticketing into place, and check it:",
			[]string{"sudo ticketing config check"}})
	}
	for _, problem := range i.problems(cfg) {
		steps = append(steps, nextStep{text: "Correct " + problem.Error()})
	}
	steps = append(steps, i.missingNginxSteps(cfg)...)
	steps = append(steps,
		nextStep{"Start the server, now and after every reboot:", []string{"sudo systemctl enable --now ticketing"}},
		nextStep{"Check that everything works:", []string{"sudo ticketing status"}})
	return formatSteps(steps)
}

// missingNginxSteps returns the steps of init that this machine lacks, if init has written a file for nginx.
func (i Installation) missingNginxSteps(cfg config.Config) (steps []nextStep) {
	file := i.besideConfig(nginxFile)
	text, err := os.ReadFile(file)
	if err != nil {
		return nil
	}

	if match := nginxCertificate.FindSubmatch(text); match != nil {
		if _, err := os.Stat(strings.TrimSpace(string(match[1]))); err != nil {
			site, _ := url.Parse(cfg.PublicURL) // checked by Config.Validate
			steps = append(steps, certificateStep(file, cmp.Or(site.Hostname(), "NAME")))
		}
	}
	if _, err := os.Stat(nginxLink); err != nil {
		steps = append(steps, linkStep(file))
	}
	return steps
}
