<?php
/**
 * The calls to the server.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

// phpcs:disable WordPress.Security.EscapeOutput.ExceptionNotEscaped -- An Api_Error is caught, and escaped on output.

use WP_Comment;

/**
 * Translates comments to the Moderation API of the connection's space.
 */
final class Moderation_Api {
	/**
	 * The most events that one request returns.
	 */
	public const PAGE_SIZE = 100;

	/**
	 * The most characters of an author's name, and of a quoted parent comment.
	 */
	private const MAX_NAME  = 100;
	private const MAX_QUOTE = 2000;

	/**
	 * The connection.
	 *
	 * @var Connection
	 */
	private Connection $connection;

	/**
	 * Creates the API of a connection.
	 *
	 * @param Connection $connection The connection.
	 */
	public function __construct( Connection $connection ) {
		$this->connection = $connection;
	}

	/**
	 * Stores the current revision on the server, and returns its verdict. A repetition returns the current decision.
	 *
	 * @param Item       $item    The item.
	 * @param WP_Comment $comment Its comment, which need not be inserted yet.
	 * @return array<string, mixed> The verdict. Its action is 'invalid' if the server refuses the content.
	 * @throws Api_Error If the check has to be repeated later.
	 */
	public function check( Item $item, WP_Comment $comment ): array {
		try {
			$verdict = $this->request( 'POST', '/judge', self::describe( $item, $comment ) );
		} catch ( Api_Error $error ) {
			if ( ! $error->is_permanent() ) {
				throw $error;
			}
			return array(
				'action' => 'invalid',
				'reason' => $error->getMessage(),
				'trial'  => $this->connection->in_trial(),
			);
		}
		if ( ! isset( $verdict['action'] ) || ! is_string( $verdict['action'] ) || '' === $verdict['action'] ) {
			throw new Api_Error( __( 'The response has no verdict.', 'ticketing-moderation' ) );
		}
		return $verdict;
	}

	/**
	 * Records a WordPress moderator's decision, and returns the decision that now counts.
	 *
	 * @param Item $item An item with an unsent decision.
	 * @return array<string, mixed>|null Null if the server does not have the item, or refuses the decision.
	 * @throws Api_Error If the request fails.
	 */
	public function decide( Item $item ): ?array {
		$fields = array(
			'id'       => $item->id,
			'author'   => array( 'id' => $item->author ),
			'revision' => $item->revision,
			'decision' => $item->unsent,
			'reason'   => 'spam' === $item->site_status ? 'Spam' : '', // The spam rule is trained on this reason.
		);
		try {
			return $this->find( 'POST', '/items/decision', $fields );
		} catch ( Api_Error $error ) {
			if ( ! $error->is_permanent() ) {
				throw $error;
			}
			return null; // Retrying would block every later comment in the outbox.
		}
	}

	/**
	 * Returns the decision that currently counts for an item's revision.
	 *
	 * @param Item $item The item.
	 * @return array<string, mixed>|null Null if the server does not have the revision.
	 * @throws Api_Error If the request fails.
	 */
	public function current( Item $item ): ?array {
		$query = array(
			'author'   => $item->author,
			'id'       => $item->id,
			'revision' => $item->revision,
		);
		return $this->find( 'GET', '/items', $query );
	}

	/**
	 * Returns one page of what the server stores about an author.
	 *
	 * @param string $id     The author's ID.
	 * @param string $cursor The previous page's "next", or empty for the first page.
	 * @return array<string, mixed>|null Null if nothing is stored.
	 * @throws Api_Error If the request fails.
	 */
	public function author( string $id, string $cursor ): ?array {
		$query = array(
			'id'     => $id,
			'cursor' => $cursor,
		);
		return $this->find( 'GET', '/authors', array_filter( $query ) );
	}

	/**
	 * Erases an item, or everything about an author. Unknown IDs succeed too.
	 *
	 * @param string $author The author's ID.
	 * @param string $id     The item's ID, or empty for the author.
	 * @throws Api_Error If the request fails.
	 */
	public function erase( string $author, string $id ): void {
		if ( '' === $id ) {
			$this->request( 'DELETE', '/authors', array( 'id' => $author ) );
		} else {
			$this->request( 'DELETE', '/items', compact( 'author', 'id' ) );
		}
	}

	/**
	 * Asks the server whether the space is in a trial.
	 *
	 * @throws Api_Error If the request fails.
	 */
	public function in_trial(): bool {
		$spaces = (array) ( $this->connection->request( 'GET', '/spaces' )['items'] ?? array() );
		return ! empty( array_column( $spaces, 'trial', 'slug' )[ $this->connection->space ] );
	}

	/**
	 * Verifies that the API key may look up and erase items.
	 *
	 * @throws Api_Error If it lacks the scope.
	 */
	public function verify_scopes(): void {
		$query = array(
			'author' => 'connection-test',
			'id'     => 'connection-test',
		);
		$this->find( 'GET', '/items', $query );
	}

	/**
	 * Creates a webhook without a URL, whose events the server stores for polling, and returns its ID.
	 *
	 * @throws Api_Error If the request fails.
	 */
	public function create_webhook(): string {
		$fields = array(
			'space'  => $this->connection->space,
			'events' => array( 'item.decided', 'item.held' ),
		);
		return (string) ( $this->connection->request( 'POST', '/webhooks', $fields )['id'] ?? '' );
	}

	/**
	 * Reports whether the space has a webhook.
	 *
	 * @param string $id The webhook's ID.
	 * @throws Api_Error If the request fails.
	 */
	public function has_webhook( string $id ): bool {
		$webhooks = (array) ( $this->connection->request( 'GET', '/webhooks' )['items'] ?? array() );
		return ( array_column( $webhooks, 'space', 'id' )[ $id ] ?? null ) === $this->connection->space;
	}

	/**
	 * Returns the next page of a webhook's events.
	 *
	 * @param string $webhook The webhook's ID.
	 * @param int    $after   The number of the last event to skip.
	 * @return list<array{number: int, event: array{id: string, data: array{decision?: string, item?: array{id: string}}}}>
	 * @throws Api_Error If the request fails, with 404 if the webhook was deleted.
	 */
	public function events( string $webhook, int $after ): array {
		$query = array(
			'after' => $after,
			'limit' => self::PAGE_SIZE,
		);
		return $this->connection->request( 'GET', '/webhooks/' . rawurlencode( $webhook ) . '/events', $query )['items'] ?? array();
	}

	/**
	 * Builds the request for a verdict. This is all that the server learns about a comment.
	 *
	 * @param Item       $item    The item.
	 * @param WP_Comment $comment Its comment.
	 * @return array<string, mixed>
	 */
	private static function describe( Item $item, WP_Comment $comment ): array {
		$fields = array(
			'id'        => $item->id,
			'revision'  => $item->revision,
			'keep'      => true,
			'kind'      => 'comment',
			'format'    => 'html',
			'text'      => self::text( $comment ),
			'createdAt' => self::timestamp( $comment->comment_date_gmt ),
			'link'      => (string) get_permalink( (int) $comment->comment_post_ID ),
			'incumbent' => array( 'action' => $item->incumbent ),
			'author'    => array_filter(
				array(
					'id'          => $item->author,
					'name'        => self::plain_text( $comment->comment_author, self::MAX_NAME ),
					'url'         => self::is_typed( $comment ) ? wp_specialchars_decode( $comment->comment_author_url, ENT_QUOTES ) : '',
					'createdAt'   => self::timestamp( Authors::first_seen( $comment ) ),
					'established' => Authors::is_established( $comment ),
				) + Authors::addresses( $comment )
			),
		);

		// Only a parent with an item is quoted, because the server erases quotes by the item's ID.
		$parent = Item::load( (int) $comment->comment_parent );
		$quoted = null === $parent ? null : get_comment( $parent->comment_id );
		if ( null !== $parent && $quoted instanceof WP_Comment && '' !== $parent->decision ) {
			$fields['parent'] = array(
				'id'   => $parent->id,
				'text' => esc_html( self::plain_text( $quoted->comment_content, self::MAX_QUOTE ) ),
			);
		}
		if ( '' === $fields['createdAt'] ) {
			unset( $fields['createdAt'] );
		}
		return $fields;
	}

	/**
	 * Returns the HTML that the rules read. Readers of a comment without words, such as a rating, see only its author, so
	 * the name or the website takes the place of the words.
	 *
	 * @param WP_Comment $comment The comment.
	 */
	private static function text( WP_Comment $comment ): string {
		$html = $comment->comment_content;
		if ( 1 === preg_match( '/^[\s\p{Z}\p{C}]*$/u', self::plain_text( $html, strlen( $html ) ) ) ) {
			$html .= "\n\n" . esc_html( '' === trim( $comment->comment_author ) ? $comment->comment_author_url : $comment->comment_author );
		}
		if ( self::is_typed( $comment ) ) {
			return wpautop( self::reveal_link_markup( self::reveal_stray_spaces( $html ) ) );
		}

		// The address of a pingback is the page that sent it. As a website, it would always count as a deep link.
		return wpautop( $html . "\n\n" . esc_html( $comment->comment_author_url ) );
	}

	/**
	 * Reports whether a comment comes from a form, as opposed to another site, which generates its HTML.
	 *
	 * @param WP_Comment $comment The comment.
	 */
	private static function is_typed( WP_Comment $comment ): bool {
		return in_array( $comment->comment_type, array( '', 'comment', 'review' ), true );
	}

	/**
	 * Replaces the spaces that spam programs leave before line breaks with en spaces, which HTML preserves.
	 *
	 * @param string $html The comment's content.
	 */
	private static function reveal_stray_spaces( string $html ): string {
		$html  = str_replace( "\r\n", "\n", $html );
		$space = '~<[^<>]*>(*SKIP)(*FAIL)| (?=\n \n)|(?<= \n) (?=\n)|(?<=[a-zI\x80-\xff]) (?=\n[a-z\x80-\xff])~';
		return preg_replace( $space, '&ensp;', $html ) ?? $html;
	}

	/**
	 * Moves the targets of links to the end, as visible tags. WordPress's comment form is plain text, so a
	 * typed tag is a sign of spam, which the rules cannot see in rendered HTML.
	 *
	 * @param string $html The comment's content.
	 */
	private static function reveal_link_markup( string $html ): string {
		$link = '~<a (?:title="[^"<>]*" )?\Khref=(["\'])((?:(?:https?:)?//|[\w-]+\.)[\w.-]+(?:[/?#][^\s"\'<>]*)?)\1~i';
		preg_match_all( $link, $html, $found );
		$html = preg_replace( $link, '', $html ) ?? $html;
		foreach ( $found[2] as $target ) {
			$html .= "\n\n" . esc_html( '<a href="' . $target . '">' );
		}
		return $html;
	}

	/**
	 * Converts HTML to plain text.
	 *
	 * @param string $html  The HTML.
	 * @param int    $limit The maximum number of characters.
	 */
	private static function plain_text( string $html, int $limit ): string {
		return mb_substr( html_entity_decode( wp_strip_all_tags( $html ), ENT_QUOTES, 'UTF-8' ), 0, $limit, 'UTF-8' );
	}

	/**
	 * Converts a GMT date from the database to RFC 3339. WordPress's zero date becomes an empty string.
	 *
	 * @param string $date The date.
	 */
	private static function timestamp( string $date ): string {
		$time = (int) strtotime( $date . ' UTC' );
		return $time > 0 ? gmdate( 'Y-m-d\TH:i:s\Z', $time ) : '';
	}

	/**
	 * Sends a request about something that the server may not have.
	 *
	 * @param string               $method The HTTP method.
	 * @param string               $path   The path below the space.
	 * @param array<string, mixed> $fields The body or the query.
	 * @return array<string, mixed>|null Null for a 404.
	 * @throws Api_Error If the request fails in another way.
	 */
	private function find( string $method, string $path, array $fields ): ?array {
		try {
			return $this->request( $method, $path, $fields );
		} catch ( Api_Error $error ) {
			if ( 404 !== $error->getCode() ) {
				throw $error;
			}
			return null;
		}
	}

	/**
	 * Sends a request to a route of the space.
	 *
	 * @param string               $method The HTTP method.
	 * @param string               $path   The path below the space.
	 * @param array<string, mixed> $fields The body or the query.
	 * @return array<string, mixed>
	 * @throws Api_Error If the request fails.
	 */
	private function request( string $method, string $path, array $fields ): array {
		return $this->connection->request( $method, '/spaces/' . rawurlencode( $this->connection->space ) . $path, $fields );
	}
}
