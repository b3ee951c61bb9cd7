package node

import (
	"log/slog"
	"strings"
	"testing"
	"time"

	"ticketing/domain"
	"ticketing/runtime/peer"
)

func TestClusterWithoutBucketRefusesImages(t *testing.T) {
	t.Parallel()
	ca, err := peer.NewAuthority("testcluster", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	n := member(t, ca, "n1", nil, slog.New(slog.DiscardHandler))
	_, err = n.images.SaveImage(t.Context(), newImage(domain.NewID(1, time.Now(), 1)))
	if err == nil || !strings.Contains(err.Error(), "s3.bucket") || localImageFiles(n) != 0 {
		t.Errorf("%v, with %d files", err, localImageFiles(n))
	}
}
