package health

import (
	"context"

	"ticketing/domain"
)

var (
	credentialNouns = map[domain.CredentialKind]string{
		domain.CredentialKey:     "The API key",
		domain.CredentialWebhook: "The webhook for",
		domain.CredentialApp:     "The app",
	}
	departureWords = map[domain.Departure]string{
		domain.HolderDisabled: "is disabled",
		domain.HolderDeleted:  "was deleted",
		domain.HolderBanned:   "is banned",
		domain.HolderDemoted:  "is not an operator",
	}
)

// checkCredentials fails while the holder of an API key, a webhook or an app has left.
func (m *Monitor) checkCredentials(ctx context.Context) result {
	all, err := m.Credentials(ctx)
	if err != nil {
		return unreadable(domain.CheckCredentials)
	}

	r := passed(domain.CheckCredentials, "No API key, webhook or app is paused.")
	summary := "A credential will be paused, because the person who held its secret has left."
	for _, c := range all {
		if c.Pause.Departure == "" {
			continue
		}

		subject := c.ID.String()
		state := "is paused"
		if c.Pause.InEffect() {
			summary = "A credential is paused, because the person who held its secret has left."
		} else {
			subject += "/soon" // so that the pause is announced too
			state = "will be paused on " + c.Pause.Starts.UTC().Format("2 January 2006")
		}
		r.add(subject, "%s %s %s, because its holder %s", credentialNouns[c.Kind], c.Name, state,
			departureWords[c.Pause.Departure])
	}

	if len(r.subjects) > 0 {
		r.fail(summary, "Adopt, rotate or revoke it under Integrations.", "/docs/manual/guides/api-keys#when-a-holder-leaves")
	}
	return r
}
