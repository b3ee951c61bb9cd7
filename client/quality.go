package client

import (
	"context"
	"net/http"
	"net/url"
	"strconv"

	"ticketing/api"
	"ticketing/domain"
)

// Types of quality sampling.
type (
	QualityRates      = api.QualityRates
	QualitySettings   = api.QualitySettings
	QualitySample     = api.QualitySample
	QualitySamples    = api.QualitySamples
	QualityStatistics = api.QualityStatistics
)

const (
	qualitySettingsPath = "/api/quality/settings"
	qualitySamplesPath  = "/api/quality/samples"
)

// QualitySettings returns the sampling rates of the client's space.
func (c *Client) QualitySettings(ctx context.Context) (s QualitySettings, err error) {
	_, err = c.get(ctx, qualitySettingsPath, nil, &s)
	return s, err
}

// SetQualityRates sets the sampling rates of the client's space or, without a space, the server's. It requires the
// operator role.
func (c *Client) SetQualityRates(ctx context.Context, r QualityRates) (s QualitySettings, err error) {
	_, err = c.send(ctx, request{method: http.MethodPut, path: qualitySettingsPath, keyed: true}, r, &s)
	return s, err
}

// InheritQualityRates returns the client's space to the server's sampling rates.
func (c *Client) InheritQualityRates(ctx context.Context) error {
	_, err := c.send(ctx, request{method: http.MethodDelete, path: qualitySettingsPath, keyed: true}, nil, nil)
	return err
}

// QualitySamples lists the open samples that the caller may review.
func (c *Client) QualitySamples(ctx context.Context, p Page) (page QualitySamples, err error) {
	query := url.Values{}
	if p.Cursor != "" {
		query.Set("cursor", p.Cursor)
	}
	if p.Limit > 0 {
		query.Set("limit", strconv.Itoa(p.Limit))
	}
	_, err = c.get(ctx, qualitySamplesPath, query, &page)
	return page, err
}

// QualitySample returns an open sample, or one that the caller has reviewed.
func (c *Client) QualitySample(ctx context.Context, id domain.ID) (s QualitySample, err error) {
	_, err = c.get(ctx, qualitySamplesPath+"/"+id.String(), nil, &s)
	return s, err
}

// ReviewQualitySample answers a sample with [domain.OutcomeApprove] or [domain.OutcomeReject], and returns it with its
// result. The answer is final, and does not change the content.
func (c *Client) ReviewQualitySample(ctx context.Context, id domain.ID, outcome string) (s QualitySample, err error) {
	r := request{method: http.MethodPost, path: qualitySamplesPath + "/" + id.String() + "/review", keyed: true}
	_, err = c.send(ctx, r, api.QualityReview{Outcome: outcome}, &s)
	return s, err
}

// CorrectQualitySample opens a ticket about the content of a correctable sample, and returns the ticket's ID.
func (c *Client) CorrectQualitySample(ctx context.Context, id domain.ID) (ticket domain.ID, err error) {
	var out api.QualityCorrection
	r := request{method: http.MethodPost, path: qualitySamplesPath + "/" + id.String() + "/ticket", keyed: true}
	_, err = c.send(ctx, r, nil, &out)
	return out.Ticket, err
}

// QualityStatistics returns precision, recall and agreement over the last days, or over 30 days if days is 0.
func (c *Client) QualityStatistics(ctx context.Context, days int) (s QualityStatistics, err error) {
	query := url.Values{}
	if days != 0 {
		query.Set("days", strconv.Itoa(days))
	}
	_, err = c.get(ctx, "/api/quality/statistics", query, &s)
	return s, err
}
