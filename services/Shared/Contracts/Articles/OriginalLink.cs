namespace Broadsheet.Contracts;

/// <summary>The article that a translation was made from.</summary>
public sealed record OriginalLink : ExtensibleRecord
{
    /// <summary>The <c>originalChange</c> of a translation whose original has other words, or a new note.</summary>
    public const string Corrected = "corrected";

    /// <summary>The <c>originalChange</c> of a free translation whose original is restricted.</summary>
    public const string Restricted = "restricted";

    /// <summary>Names the original in <c>/api/articles/{id}</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The version that the translation follows.</summary>
    public required int Version { get; init; }

    /// <summary>Whether an editor has confirmed that the translation is free while its original is not.</summary>
    public bool? IsKeptFree { get; init; }

    /// <summary>Whether a text has the form of an article's id.</summary>
    public static bool IsId(string? text) => text is { Length: 16 } && text.All(char.IsAsciiLetterOrDigit);

    /// <summary><see cref="Restricted"/> if a translation gives away its original's text, otherwise null.</summary>
    public static string? FindRestriction(Article translation, Article? original) =>
        translation is { RestrictedTo: null, Status: ArticleStatus.Published } && original?.RestrictedTo is not null
            ? Restricted
            : null;

    /// <summary>What has become of it since: <c>corrected</c>, <c>withdrawn</c>, <c>killed</c>, or null.</summary>
    /// <param name="state">Its state now; null if it is gone.</param>
    /// <param name="textVersion">Its <see cref="ArticleState.TextVersion"/>.</param>
    public string? FindChange(string? state, int? textVersion) =>
        state switch
        {
            null => ArticleStates.Killed,
            ArticleStates.Killed or ArticleStates.Withdrawn => state,
            _ => textVersion > Version ? Corrected : null,
        };
}
