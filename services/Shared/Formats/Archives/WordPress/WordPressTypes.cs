using System.Text.RegularExpressions;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives.WordPress;

/// <summary>Post types that are no articles. Any type that is not listed here is kept for review.</summary>
internal static partial class WordPressTypes
{
    /// <summary>Types by which membership plugins close posts, without leaving a mark on those.</summary>
    public static readonly string[] AccessRules = ["memberpressrule", "wc_membership_plan", "np_content_gate"];

    public static bool IsSkipped(string type) => AccessRules.Contains(type) || Skipped().IsMatch(type);

    // Settings of WordPress and plugins, which may hold secrets, and messages and orders, which hold personal data.
    [GeneratedRegex(
        @"\A(?:revision|custom_css|customize_changeset|oembed_cache|user_request|wp_.+|acf(?:-.+)?|elementor_.+"
            + @"|et_.+|jp_.+|jb_store_.+|wpcf7_.+|wpforms.*|mc4wp-form|amp_validated_url|scheduled-action|wpcode"
            + @"|safecss|polylang_mo|feedback|flamingo_.+|nf_sub|shop_.+|edd_(?:payment|log|discount)|give_payment"
            + @"|wc_user_membership|tribe_\w+_attendees|postman_sent_mail)\z",
        RegexOptions.None,
        RegexTimeout.Milliseconds
    )]
    private static partial Regex Skipped();
}
