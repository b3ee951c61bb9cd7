package apicheck

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"io"
	"net/http"
)

// An Exchange is a request and its response, whose bodies have been read.
type Exchange struct {
	Request      *http.Request
	RequestBody  []byte
	Response     *http.Response
	ResponseBody []byte
	Incomplete   bool // a body was cut off, so neither is validated
}

// parseExchange reads the bytes of HTTP/1.1. It fails only if a header is malformed or cut off.
func parseExchange(received, sent []byte) (Exchange, error) {
	request, err := http.ReadRequest(bufio.NewReader(bytes.NewReader(received)))
	if err != nil {
		return Exchange{}, err
	}
	response, err := http.ReadResponse(bufio.NewReader(bytes.NewReader(sent)), request)
	if err != nil {
		return Exchange{}, err
	}

	requestBody, requestErr := io.ReadAll(request.Body)
	responseBody, responseErr := io.ReadAll(response.Body)
	accepted := response.StatusCode < http.StatusMultipleChoices // the server need not read a body that it refuses
	return Exchange{
		Request:      request,
		RequestBody:  requestBody,
		Response:     response,
		ResponseBody: responseBody,
		Incomplete:   responseErr != nil || (accepted && requestErr != nil),
	}, nil
}

// decompress replaces a gzipped response body with its content.
func (x *Exchange) decompress() error {
	if x.Response.Header.Get("Content-Encoding") != "gzip" || x.Incomplete || len(x.ResponseBody) == 0 {
		return nil
	}

	content, err := gzip.NewReader(bytes.NewReader(x.ResponseBody))
	if err != nil {
		return err
	}
	x.ResponseBody, err = io.ReadAll(content)
	return err
}
