package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"filippo.io/age"

	"ticketing/config"
	"ticketing/domain"
	"ticketing/test/testutil/shortrun"
	"ticketing/test/testutil/testserver"
)

func TestLostImagesAreRecoveredOrGivenUp(t *testing.T) {
	shortrun.Skip(t, "waits for several scheduled backups")
	//lint:ignore SA1019 Owners have X25519 keys, which every release of age can read.
	key, _ := age.GenerateX25519Identity()
	backups := t.TempDir()
	var data string
	s := testserver.Start(t, testserver.WithConfig(func(cfg *config.Config) {
		data = cfg.Data
		cfg.BackupTo = backups
		cfg.BackupEvery = time.Second
		cfg.BackupKeep = 1
		cfg.BackupRecipient = key.Recipient().String()
	}))
	await := func(want string, args ...string) {
		t.Helper()
		poll(t, func() (string, error) {
			var out strings.Builder
			run(append(args, "--data", data), nil, &out, &out)
			return out.String(), nil
		}, func(out string) bool { return strings.Contains(out, want) })
	}

	images := s.Node.Services().Images
	image := domain.SaveImage{Owner: domain.ID{1}, Image: domain.Image{SHA256: domain.Digest{1}, Width: 8, Height: 6}}
	for size := range image.Files {
		image.Files[size] = domain.ImageFile{MediaType: "image/png", Data: []byte("pixels")}
	}
	upload, err := images.SaveImage(t.Context(), image)
	if err != nil {
		t.Fatal(err)
	}
	keyFile := write(t, "key.txt", key.String())
	poll(t, func() (string, error) {
		var out strings.Builder
		run([]string{"backup", "verify", backups, "--identity", keyFile}, nil, &out, &out)
		return out.String(), nil
	}, func(out string) bool { return strings.Contains(out, "includes 3 image files") })

	files, _ := filepath.Glob(filepath.Join(data, "images", "*", "*.full"))
	damage := func() {
		t.Helper()
		if err := os.WriteFile(files[0], []byte("pixelz"), 0o600); err != nil {
			t.Fatal(err)
		}
		await("including any data that has been erased", "status")
	}

	damage()
	await("with --identity FILE", "backup", "recover-images")
	await("recovered 1 image file;", "backup", "recover-images", "--identity", keyFile)
	if _, err := images.ReadImage(t.Context(), &upload, domain.ImageFull); err != nil {
		t.Error(err)
	}
	await("The last backup was verified. (", "status")

	damage()
	await("accepted the loss of 1 image file;", "backup", "accept-loss")
	await("has kept no backup", "backup", "recover-images")
	await("The last backup was verified. (", "status")
}
