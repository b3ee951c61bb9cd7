package health

import "ticketing/domain"

// Address is the base of a node's absolute links, and what speaks against it.
type Address struct {
	URL string
	// Doubt says why URL may not be the address that visitors use. Many such configurations work.
	Doubt string
	// CertificateError says why browsers will refuse the node's certificate at URL.
	CertificateError string
}

func checkAddress(a Address) result {
	const page = "/docs/manual/reference/configuration#public-url"
	r := passed(domain.CheckAddress, "The settings agree on the public address.")
	switch {
	case a.CertificateError != "":
		r.fail("The certificate is not valid for the public address.", "Correct public.url, or get a certificate for "+
			"its name. Behind a reverse proxy, list the proxy in the setting proxies.", page)
		r.addDetail("%s", a.CertificateError)
	case a.Doubt != "":
		r.State = domain.HealthUnknown
		r.Summary = "The public address may be wrong."
		r.Remedy = "Set public.url to the address that visitors use, and restart the server."
		r.Link = page
		r.addDetail("%s", a.Doubt)
	default:
		r.Detail = a.URL
	}
	return r
}
