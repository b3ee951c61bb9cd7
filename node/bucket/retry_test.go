package bucket

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/minio/minio-go/v7"
)

// busyService fails all parts until a time: with a status or, if that is 0, with a broken connection.
type busyService struct {
	status int
	until  time.Time
	part   []byte
}

func (s *busyService) RoundTrip(r *http.Request) (*http.Response, error) {
	w := httptest.NewRecorder()
	switch {
	case r.URL.Query().Has("uploads"):
		fmt.Fprint(w, "<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>")
	case r.Method != http.MethodPut:
		fmt.Fprint(w, "<CompleteMultipartUploadResult><Bucket>b1b</Bucket></CompleteMultipartUploadResult>")
	case time.Now().After(s.until):
		s.part, _ = io.ReadAll(r.Body)
	case s.status == 0:
		return nil, io.ErrUnexpectedEOF
	default:
		w.WriteHeader(s.status)
	}
	return w.Result(), nil
}

func TestUploadOutlastsAShortOutage(t *testing.T) {
	for _, tc := range []struct {
		status int
		outage time.Duration
		stored bool
	}{
		{http.StatusServiceUnavailable, 90 * time.Second, true},
		{0, 90 * time.Second, true},
		{http.StatusServiceUnavailable, 3 * time.Minute, false},
		{http.StatusForbidden, time.Millisecond, false},
	} {
		synctest.Test(t, func(t *testing.T) {
			service := &busyService{status: tc.status, until: time.Now().Add(tc.outage)}
			client, err := minio.New("s3.invalid",
				&minio.Options{Region: "test", MaxRetries: attempts, Transport: service})
			if err != nil {
				t.Fatal(err)
			}

			b := &Bucket{client: client, name: "b1b"}
			err = b.Upload(t.Context(), "key", strings.NewReader("data"))
			if (err == nil) != tc.stored || (string(service.part) == "data") != tc.stored {
				t.Errorf("%+v: stored %q: %v", tc, service.part, err)
			}
		})
	}
}

// lateFailure answers the first completion of an upload with an error code inside a 200 response, as S3 can.
type lateFailure struct {
	busyService
	code        string
	completions int
}

func (s *lateFailure) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Method != http.MethodPost || !r.URL.Query().Has("uploadId") {
		return s.busyService.RoundTrip(r)
	}
	s.completions++
	if s.completions > 1 {
		return s.busyService.RoundTrip(r)
	}

	w := httptest.NewRecorder()
	fmt.Fprintf(w, "<Error><Code>%s</Code><Message>It has failed.</Message></Error>", s.code)
	return w.Result(), nil
}

func TestErrorInsideASuccessfulResponse(t *testing.T) {
	for code, stored := range map[string]bool{"InternalError": true, "SlowDown": true, "InvalidPart": false} {
		synctest.Test(t, func(t *testing.T) {
			service := &lateFailure{code: code}
			client, err := minio.New("s3.invalid", &minio.Options{Region: "test", MaxRetries: 1, Transport: service})
			if err != nil {
				t.Fatal(err)
			}

			b := &Bucket{client: client, name: "b1b"}
			if err := b.Upload(t.Context(), "key", strings.NewReader("data")); (err == nil) != stored {
				t.Errorf("%s: %v after %d completions", code, err, service.completions)
			}
		})
	}
}
