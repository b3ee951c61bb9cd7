<?php
/**
 * The settings page and the admin notices.
 *
 * @package Ticketing
 */

declare( strict_types = 1 );

namespace Ticketing;

/**
 * Settings → Ticketing: connects the site to a server, and shows the state of the connection.
 */
final class Settings_Page {
	private const SLUG       = 'ticketing-moderation';
	private const CAPABILITY = 'manage_options';

	/**
	 * The connection, if there is one.
	 *
	 * @var Connection|null
	 */
	private ?Connection $connection;

	/**
	 * Its synchronization.
	 *
	 * @var Sync|null
	 */
	private ?Sync $sync;

	/**
	 * The current site.
	 *
	 * @var Site
	 */
	private Site $site;

	/**
	 * The URL from a submitted form that is shown again.
	 *
	 * @var string|null
	 */
	private ?string $entered_url = null;

	/**
	 * Creates the page.
	 *
	 * @param Connection|null $connection The connection, if there is one.
	 * @param Sync|null       $sync       Its synchronization.
	 */
	public function __construct( ?Connection $connection, ?Sync $sync ) {
		$this->connection = $connection;
		$this->sync       = $sync;
		$this->site       = new Site();
	}

	/**
	 * Registers the hooks.
	 *
	 * @param string $plugin The plugin's basename.
	 */
	public function register( string $plugin ): void {
		add_action( 'admin_menu', array( $this, 'add_page' ) );
		add_action( 'admin_notices', array( $this, 'render_notice' ) );
		add_filter( 'plugin_action_links_' . $plugin, array( self::class, 'add_link' ) );
	}

	/**
	 * Adds the page to the Settings menu.
	 */
	public function add_page(): void {
		$hook = add_options_page( __( 'Ticketing Moderation', 'ticketing-moderation' ), __( 'Ticketing', 'ticketing-moderation' ), self::CAPABILITY, self::SLUG, array( $this, 'render' ) );
		if ( false !== $hook ) {
			add_action( 'load-' . $hook, array( $this, 'handle_form' ) );
		}
	}

	/**
	 * Adds a link to the plugin's row on the Plugins screen.
	 *
	 * @param string[] $links The row's links.
	 * @return string[]
	 */
	public static function add_link( array $links ): array {
		array_unshift( $links, sprintf( '<a href="%s">%s</a>', esc_url( self::url() ), esc_html__( 'Settings', 'ticketing-moderation' ) ) );
		return $links;
	}

	/**
	 * Handles a submitted form. After an error, the page is shown with the entered URL.
	 */
	public function handle_form(): void {
		$action = self::field( 'ticketing_action' );
		if ( '' === $action || ! current_user_can( self::CAPABILITY ) ) {
			return;
		}
		check_admin_referer( self::SLUG );
		if ( 'connect' === $action ) {
			$this->entered_url = self::field( 'ticketing_url' );

			$error = self::connect( $this->entered_url, self::field( 'ticketing_key' ) );
			if ( '' !== $error ) {
				add_settings_error( self::SLUG, 'ticketing-connect', esc_html( $error ) );
				return;
			}
		} elseif ( 'sync' === $action && null !== $this->sync ) {
			$this->sync->run();
		} elseif ( 'disconnect' === $action && null !== $this->connection ) {
			$this->connection->disconnect();
			Sync::unschedule();
		} elseif ( 'addresses' === $action ) {
			update_option( Authors::SHARE_ADDRESSES, '1' === self::field( 'ticketing_addresses' ) ? '1' : '0' );
		} elseif ( 'moved' === $action ) {
			$this->site->set_known( array( $this->site->name ) );
		} elseif ( 'alias' === $action ) {
			$this->site->set_known( array_merge( $this->site->known(), array( $this->site->name ) ) );
		} elseif ( 'copy' === $action && $this->site->is_paused() ) {
			$this->site->mark_as_copy();
			Sync::unschedule();
		}
		wp_safe_redirect( self::url() );
		exit;
	}

	/**
	 * Warns on the Dashboard, Plugins and Comments screens while comments are not being checked.
	 */
	public function render_notice(): void {
		$screen = get_current_screen();
		if ( null === $screen || ! in_array( $screen->id, array( 'dashboard', 'plugins', 'edit-comments' ), true ) || ! current_user_can( self::CAPABILITY ) ) {
			return;
		}
		if ( $this->site->is_copy() ) {
			$text = __( 'Ticketing Moderation is off, because this site is a copy.', 'ticketing-moderation' );
		} elseif ( $this->site->is_paused() ) {
			$text = __( 'Ticketing Moderation is paused, and does not check comments until you say whether this site has moved or is a copy.', 'ticketing-moderation' );
		} elseif ( null === $this->connection ) {
			$text = __( 'Ticketing Moderation is not connected to a server, so it does not check comments.', 'ticketing-moderation' );
		} elseif ( '' !== $this->connection->error() ) {
			/* translators: %s: An error message. */
			$text = sprintf( __( 'Ticketing Moderation cannot check comments, and will try again. %s', 'ticketing-moderation' ), $this->connection->error() );
		} else {
			return;
		}
		printf( '<div class="notice notice-warning"><p>%s <a href="%s">%s</a></p></div>', esc_html( $text ), esc_url( self::url() ), esc_html__( 'Open the settings', 'ticketing-moderation' ) );
	}

	/**
	 * Prints the page.
	 */
	public function render(): void {
		printf( '<div class="wrap"><h1>%s</h1>', esc_html( get_admin_page_title() ) );
		if ( $this->site->is_paused() ) {
			$this->render_question();
		} elseif ( null === $this->connection ) {
			printf( '<p>%s</p>', esc_html__( 'In the admin area of your ticketing server, open Integrations → WordPress. That page gives you both values.', 'ticketing-moderation' ) );
		} else {
			self::render_status( $this->connection );
			printf( '<h2>%s</h2>', esc_html__( 'Change the server or the key', 'ticketing-moderation' ) );
		}
		if ( $this->site->is_copy() ) {
			printf( '<h2>%s</h2><p>%s</p>', esc_html__( 'Connect this copy', 'ticketing-moderation' ), esc_html__( 'Create an API key for another space. This copy then forgets the verdicts of the original site.', 'ticketing-moderation' ) );
		}
		if ( ! $this->site->is_undecided() ) {
			$this->render_connection_form();
		}
		echo '</div>';
	}

	/**
	 * Asks whether the site has moved or is a copy. A copy can correct its answer.
	 */
	private function render_question(): void {
		$known   = implode( ', ', $this->site->known() );
		$answers = array(
			'copy'  => array( __( 'This site is a copy', 'ticketing-moderation' ), __( 'For a staging or test site. The plugin is off here, and the original site keeps the connection.', 'ticketing-moderation' ) ),
			'moved' => array( __( 'This is the live site now', 'ticketing-moderation' ), __( 'After a move. This site takes over the connection, and sends the comments, decisions and deletions that are waiting.', 'ticketing-moderation' ) ),
			'alias' => array( __( 'Both are the same site', 'ticketing-moderation' ), __( 'For one database with several addresses, such as a domain for each language.', 'ticketing-moderation' ) ),
		);
		if ( '' === $known ) {
			unset( $answers['alias'] );
		}
		if ( $this->site->is_copy() ) {
			unset( $answers['copy'] );
			self::render_message( 'info', __( 'The plugin is off, because this site is a copy. It sends nothing, and leaves comments alone.', 'ticketing-moderation' ) );
		} else {
			self::render_message( 'warning', __( 'Paused. Has this site moved, or is it a copy? Until you answer, nothing is sent to the server, and new comments wait.', 'ticketing-moderation' ) );
		}
		self::render_table(
			array(
				array( __( 'Connected site', 'ticketing-moderation' ), '' === $known ? __( 'Not recorded', 'ticketing-moderation' ) : $known ),
				array( __( 'This site', 'ticketing-moderation' ), $this->site->name ),
			)
		);
		printf( '<form method="post" action="%s"><input type="hidden" name="_wpnonce" value="%s">', esc_url( self::url() ), esc_attr( wp_create_nonce( self::SLUG ) ) );
		foreach ( $answers as $action => list( $label, $hint ) ) {
			printf( '<p><button class="button" name="ticketing_action" value="%1$s" aria-describedby="ticketing-%1$s">%2$s</button><br><span class="description" id="ticketing-%1$s">%3$s</span></p>', esc_attr( $action ), esc_html( $label ), esc_html( $hint ) );
		}
		echo '</form>';
	}

	/**
	 * Prints a table of facts, followed by the size of the outbox.
	 *
	 * @param list<array{string, string}> $rows The labels and values, as plain text.
	 */
	private static function render_table( array $rows ): void {
		$rows[] = array( __( 'Waiting to be sent', 'ticketing-moderation' ), number_format_i18n( Outbox::size() ) );
		echo '<table class="form-table">';
		foreach ( $rows as list( $label, $value ) ) {
			printf( '<tr><th scope="row">%s</th><td>%s</td></tr>', esc_html( $label ), esc_html( $value ) );
		}
		echo '</table>';
	}

	/**
	 * Returns a field of the submitted form, or an empty string.
	 *
	 * @param string $name The field's name.
	 */
	private static function field( string $name ): string {
		// phpcs:ignore WordPress.Security.NonceVerification.Missing, WordPress.Security.ValidatedSanitizedInput.InputNotSanitized -- handle_form() verifies the nonce, and the next line sanitizes.
		$value = wp_unslash( $_POST[ $name ] ?? '' );
		return is_string( $value ) ? sanitize_text_field( $value ) : '';
	}

	/**
	 * Validates the form's values and connects. Returns an error message, or an empty string.
	 *
	 * @param string $url The entered URL.
	 * @param string $key The entered API key.
	 */
	private static function connect( string $url, string $key ): string {
		if ( 1 !== preg_match( '~^https?://[^/?#@\s]+(/[^?#\s]*)?$~i', $url ) ) {
			return __( 'Enter the server URL, such as https://moderation.example.org.', 'ticketing-moderation' );
		}
		if ( 1 !== preg_match( '/^tkt_\w+$/', $key ) ) {
			return __( 'Enter the API key. It starts with tkt_.', 'ticketing-moderation' );
		}
		try {
			Connection::connect( untrailingslashit( $url ), $key );
			return '';
		} catch ( Api_Error $error ) {
			return $error->getMessage();
		}
	}

	/**
	 * Prints the state of the connection, and its buttons.
	 *
	 * @param Connection $connection The connection.
	 */
	private static function render_status( Connection $connection ): void {
		if ( '' !== $connection->error() ) {
			/* translators: %s: An error message. */
			self::render_message( 'error', sprintf( __( 'Comments cannot be checked now, and will be checked later. %s', 'ticketing-moderation' ), $connection->error() ) );
		} elseif ( $connection->in_trial() ) {
			self::render_message( 'info', __( 'Connected in trial mode. The server compares its verdicts with those of your current filter, and changes nothing on this site.', 'ticketing-moderation' ) );
		} else {
			self::render_message( 'success', __( 'Connected. New comments are checked.', 'ticketing-moderation' ) );
		}
		if ( ! $connection->in_trial() && ( '1' === get_option( 'comment_moderation' ) || '1' === get_option( 'comment_previously_approved' ) ) ) {
			self::render_message( 'info', __( 'WordPress also holds comments that the server allows. To publish them at once, clear both boxes at “Before a comment appears” under Settings → Discussion.', 'ticketing-moderation' ) );
		}

		$rows = array(
			array( __( 'Space', 'ticketing-moderation' ), $connection->space ),
			/* translators: %s: A duration, such as "2 mins". */
			array( __( 'Last sync', 'ticketing-moderation' ), sprintf( __( '%s ago', 'ticketing-moderation' ), human_time_diff( $connection->synced_at() ) ) ),
		);
		self::render_table( $rows );
		?>
		<form method="post" action="<?php echo esc_url( self::url() ); ?>">
			<input type="hidden" name="_wpnonce" value="<?php echo esc_attr( wp_create_nonce( self::SLUG ) ); ?>">
			<p>
				<a class="button" href="<?php echo esc_url( $connection->url . '/queue?space=' . rawurlencode( $connection->space ) ); ?>"><?php esc_html_e( 'Open the review queue', 'ticketing-moderation' ); ?></a>
				<button class="button" name="ticketing_action" value="sync"><?php esc_html_e( 'Sync now', 'ticketing-moderation' ); ?></button>
			</p>
			<h2><?php esc_html_e( 'Banned commenters who return', 'ticketing-moderation' ); ?></h2>
			<p>
				<label><input type="checkbox" name="ticketing_addresses" value="1" aria-describedby="ticketing-addresses-hint" <?php checked( Authors::shares_addresses() ); ?>> <?php esc_html_e( 'Send each commenter’s IP address and email address', 'ticketing-moderation' ); ?></label>
			</p>
			<p class="description" id="ticketing-addresses-hint"><?php esc_html_e( 'The server keeps only keyed hashes, and holds comments from newcomers who share one with a banned author. Update your privacy policy first.', 'ticketing-moderation' ); ?></p>
			<p><button class="button" name="ticketing_action" value="addresses"><?php esc_html_e( 'Save', 'ticketing-moderation' ); ?></button></p>
		</form>
		<?php
	}

	/**
	 * Prints the form for the URL and the key. The stored key is never shown.
	 */
	private function render_connection_form(): void {
		?>
		<form method="post" action="<?php echo esc_url( self::url() ); ?>">
			<?php wp_nonce_field( self::SLUG ); ?>
			<table class="form-table" role="presentation">
				<tr>
					<th scope="row"><label for="ticketing-url"><?php esc_html_e( 'Server URL', 'ticketing-moderation' ); ?></label></th>
					<td>
						<input id="ticketing-url" name="ticketing_url" type="url" class="regular-text code" required aria-describedby="ticketing-url-hint" value="<?php echo esc_attr( $this->entered_url ?? $this->connection->url ?? '' ); ?>">
						<p class="description" id="ticketing-url-hint"><?php esc_html_e( 'Use HTTPS unless the server is on the same machine or a private network.', 'ticketing-moderation' ); ?></p>
					</td>
				</tr>
				<tr>
					<th scope="row"><label for="ticketing-key"><?php esc_html_e( 'API key', 'ticketing-moderation' ); ?></label></th>
					<td><input id="ticketing-key" name="ticketing_key" type="password" class="regular-text code" required autocomplete="new-password"></td>
				</tr>
			</table>
			<p class="submit">
				<button class="button button-primary" name="ticketing_action" value="connect"><?php esc_html_e( 'Connect', 'ticketing-moderation' ); ?></button>
				<?php if ( null !== $this->connection ) : ?>
					<button class="button" name="ticketing_action" value="disconnect" formnovalidate><?php esc_html_e( 'Disconnect', 'ticketing-moderation' ); ?></button>
				<?php endif; ?>
			</p>
		</form>
		<?php
	}

	/**
	 * Prints a message box.
	 *
	 * @param string $type 'success', 'info', 'warning' or 'error'.
	 * @param string $text The message, as plain text.
	 */
	private static function render_message( string $type, string $text ): void {
		printf( '<div class="notice notice-%s inline"><p>%s</p></div>', esc_attr( $type ), esc_html( $text ) );
	}

	/**
	 * Returns the page's URL.
	 */
	private static function url(): string {
		return admin_url( 'options-general.php?page=' . self::SLUG );
	}
}
