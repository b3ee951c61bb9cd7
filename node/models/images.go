package models

import (
	"context"
	"math"
	"time"

	"ticketing/domain"
	"ticketing/internal/models/modelclient"
)

// imageTimeout limits the reading of an item's images, which occupies one of the endpoint's concurrent calls.
const imageTimeout = 5 * time.Second

// input is what a model receives about an item.
type input struct {
	modelclient.Text
	animated int // images of which the caller publishes frames that the model does not get
}

func textInput(item *domain.Item) input {
	return input{Text: modelclient.Text{Body: item.Excerpt(math.MaxInt), Language: item.Locale}}
}

// inputOf adds the stored images to an item's text if the endpoint takes them. It looks them up in the hash lists again,
// because a list may have been restricted since the item was written.
func (s *Service) inputOf(ctx context.Context, e *domain.ModelEndpoint, item *domain.Item) (input, error) {
	if e.Format != domain.ModelFormatLocal {
		item = s.withoutAttributions(item)
	}
	in := textInput(item)
	if !e.SendImages {
		return in, nil
	}
	ctx, cancel := context.WithTimeout(ctx, imageTimeout)
	defer cancel()
	for _, im := range item.Images() {
		if !im.Viewable() {
			continue
		}
		now := []domain.Image{im}
		if err := s.ImageMatcher.MatchImages(ctx, item.Space, now); err != nil {
			return in, err
		} else if now[0].IsRestricted() {
			continue
		}
		file, err := s.readImage(ctx, &im)
		if err != nil {
			return in, err
		}
		in.Images = append(in.Images, file)
		if im.Animated && item.Kind == domain.KindText {
			in.animated++
		}
	}
	return in, nil
}

func (s *Service) readImage(ctx context.Context, im *domain.Image) (modelclient.Image, error) {
	upload, err := s.Images.ImageUpload(ctx, im.Upload)
	if err != nil {
		return modelclient.Image{}, err
	}
	data, err := s.Images.ReadImage(ctx, &upload, domain.ImageFull)
	return modelclient.Image{MediaType: upload.Files[domain.ImageFull].MediaType, Data: data, Alt: im.Alt}, err
}

func imageFailure(endpoint string, err error) domain.ModelAnswer {
	return failure(endpoint, domain.ModelFailedImage, "An image could not be read: "+err.Error())
}
