<?php
/**
 * The stored connection to a server.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

// phpcs:disable WordPress.Security.EscapeOutput.ExceptionNotEscaped -- An Api_Error is caught, and escaped on output.

/**
 * The server, API key and space that this site uses, and the state of the synchronization.
 *
 * Each value that changes has its own option, so that concurrent requests do not overwrite each other's changes.
 */
final class Connection {
	public const SETTINGS = 'ticketing_connection';
	private const TRIAL   = 'ticketing_trial';
	private const ERROR   = 'ticketing_error';
	private const SYNCED  = 'ticketing_synced';
	private const FEED    = 'ticketing_feed';

	/**
	 * The server's URL, without a trailing slash.
	 *
	 * @var string
	 */
	public string $url;

	/**
	 * The slug of the API key's space.
	 *
	 * @var string
	 */
	public string $space;

	/**
	 * A client with the API key.
	 *
	 * @var Client
	 */
	private Client $client;

	/**
	 * The site that uses the connection.
	 *
	 * @var Site
	 */
	public Site $site;

	/**
	 * Whether request() first checks that the site is the one that was connected.
	 *
	 * @var bool
	 */
	private bool $guarded = true;

	/**
	 * Creates a connection without storing it.
	 *
	 * @param string $url   The server's URL.
	 * @param string $key   The API key.
	 * @param string $space The slug of the key's space.
	 */
	private function __construct( string $url, string $key, string $space ) {
		$this->url    = $url;
		$this->space  = $space;
		$this->client = new Client( $url, $key );
		$this->site   = new Site();
	}

	/**
	 * Returns the stored connection, or null if there is none.
	 */
	public static function load(): ?self {
		$stored = get_option( self::SETTINGS );
		return is_array( $stored ) ? new self( (string) $stored['url'], (string) $stored['key'], (string) $stored['space'] ) : null;
	}

	/**
	 * Verifies a URL and a key, and stores them. If that fails, the previous connection stays. A copy of a site
	 * starts over, without the original's webhook, items and author IDs.
	 *
	 * @param string $url The server's URL, without a trailing slash.
	 * @param string $key The API key.
	 * @throws Api_Error If the server cannot be reached, or the key is unsuitable.
	 */
	public static function connect( string $url, string $key ): void {
		$site = new Site();
		if ( $site->is_undecided() ) {
			throw self::paused();
		}
		$spaces = ( new Client( $url, $key ) )->request( 'GET', '/spaces' )['items'] ?? null;
		if ( ! is_array( $spaces ) || 1 !== count( $spaces ) || ! isset( $spaces[0]['slug'] ) ) {
			throw new Api_Error( __( 'The API key must belong to one space. Create it on your server under Integrations → WordPress.', 'ticketing-moderation' ) );
		}
		$next = new self( $url, $key, (string) $spaces[0]['slug'] );
		$api  = $next->unguarded_api();
		$api->verify_scopes();

		// A new key or URL for the same space keeps the feed, and with it the decisions that were not fetched yet.
		$previous = self::load();
		if ( null === $previous || $site->is_copy() || ! $api->has_webhook( $previous->feed()['webhook'] ) ) {
			$webhook = $api->create_webhook();
			if ( null !== $previous ) {
				$previous->disconnect();
			}
			$next->set_feed( $webhook );
		}

		if ( $site->is_copy() ) {
			self::forget_items();
		}
		if ( ! in_array( $site->name, $site->known(), true ) ) {
			$site->set_known( array( $site->name ) );
		}
		Authors::create_secret();
		$settings = array(
			'url'   => $url,
			'key'   => $key,
			'space' => $next->space,
		);
		update_option( self::SETTINGS, $settings );
		$next->set_trial( ! empty( $spaces[0]['trial'] ) );
		$next->record_sync();
	}

	/**
	 * Sends a request, unless the site may be a copy. All requests with the stored key pass through here.
	 *
	 * @param string               $method The HTTP method.
	 * @param string               $path   The path below /api.
	 * @param array<string, mixed> $fields The body of a POST, or else the query.
	 * @return array<string, mixed>
	 * @throws Api_Error If the request fails or is not sent. Work is then queued, as in an outage.
	 */
	public function request( string $method, string $path, array $fields = array() ): array {
		if ( $this->guarded && array() === $this->site->known() && ! $this->site->is_paused() ) {
			$this->site->set_known( array( $this->site->find_original( $this->unguarded_api() ) ) );
		}
		if ( $this->guarded && $this->site->is_paused() ) {
			throw self::paused();
		}
		return $this->client->request( $method, $path, $fields );
	}

	/**
	 * Returns an API that works before the site is known to be the connected one.
	 */
	private function unguarded_api(): Moderation_Api {
		$connection          = clone $this;
		$connection->guarded = false;
		return new Moderation_Api( $connection );
	}

	/**
	 * Returns the error of a request from a site that may be a copy.
	 */
	private static function paused(): Api_Error {
		return new Api_Error( __( 'Nothing is sent until an administrator says under Settings → Ticketing whether this site has moved or is a copy.', 'ticketing-moderation' ) );
	}

	/**
	 * Deletes everything that refers to data on the server: the items, the queued erasures and the hash key.
	 */
	public static function forget_items(): void {
		foreach ( array_merge( Outbox::erasures( PHP_INT_MAX ), array( Authors::SECRET ) ) as $option ) {
			delete_option( $option );
		}
		foreach ( Item::META_KEYS as $key ) {
			delete_metadata( 'comment', 0, $key, '', true );
		}
	}

	/**
	 * Deletes the webhook if the server can be reached and the site is no copy, and the stored connection in any case.
	 */
	public function disconnect(): void {
		try {
			$this->request( 'DELETE', '/webhooks/' . rawurlencode( $this->feed()['webhook'] ) );
		} catch ( Api_Error $error ) {
			unset( $error ); // A revoked key or a retired server must not prevent disconnecting.
		}
		foreach ( array( self::SETTINGS, self::TRIAL, self::ERROR, self::SYNCED, self::FEED ) as $option ) {
			delete_option( $option );
		}
	}

	/**
	 * Reports whether the space was in a trial at the last contact.
	 */
	public function in_trial(): bool {
		return '1' === get_option( self::TRIAL );
	}

	/**
	 * Stores whether the space is in a trial.
	 *
	 * @param bool $trial What the server reported.
	 */
	public function set_trial( bool $trial ): void {
		update_option( self::TRIAL, $trial ? '1' : '0', false );
	}

	/**
	 * Returns the webhook that is polled, and the number and ID of the last event that was processed.
	 *
	 * @return array{webhook: string, number: int, event: string}
	 */
	public function feed(): array {
		$stored = (array) get_option( self::FEED, array() );
		return array(
			'webhook' => (string) ( $stored['webhook'] ?? '' ),
			'number'  => (int) ( $stored['number'] ?? 0 ),
			'event'   => (string) ( $stored['event'] ?? '' ),
		);
	}

	/**
	 * Stores the position in the event feed.
	 *
	 * @param string $webhook The webhook's ID.
	 * @param int    $number  The number of the last processed event, or 0 to start over.
	 * @param string $event   That event's ID.
	 */
	public function set_feed( string $webhook, int $number = 0, string $event = '' ): void {
		$feed = array(
			'webhook' => $webhook,
			'number'  => $number,
			'event'   => $event,
		);
		update_option( self::FEED, $feed, false );
	}

	/**
	 * Returns the latest error since the last successful sync, or an empty string.
	 */
	public function error(): string {
		return (string) get_option( self::ERROR, '' );
	}

	/**
	 * Stores an error for the admin notice.
	 *
	 * @param Api_Error $error The failure.
	 */
	public function record_error( Api_Error $error ): void {
		if ( ! $this->site->is_paused() ) { // A pause has its own notice.
			update_option( self::ERROR, $error->getMessage(), false );
		}
	}

	/**
	 * Returns the Unix time of the last successful sync.
	 */
	public function synced_at(): int {
		return (int) get_option( self::SYNCED, 0 );
	}

	/**
	 * Records a successful sync, which clears the error.
	 */
	public function record_sync(): void {
		update_option( self::SYNCED, time(), false );
		delete_option( self::ERROR );
	}
}
