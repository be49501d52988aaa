using System.Globalization;

namespace Broadsheet.Storage.Articles;

/// <summary>A position in the export: after an article, or after a post once all articles are sent.</summary>
internal sealed record ExportCursor(bool IsInPosts, DateTimeOffset StoredAt, string Id)
{
    /// <summary>The reverse of <see cref="ToString"/>; null if the text is no cursor.</summary>
    public static ExportCursor? Parse(string text) =>
        text.Split(' ', 3) is [("articles" or "posts") and var part, var time, var id]
        && DateTimeOffset.TryParseExact(time, "O", CultureInfo.InvariantCulture, default, out var storedAt)
            ? new(part == "posts", storedAt, id)
            : null;

    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{(IsInPosts ? "posts" : "articles")} {StoredAt:O} {Id}");
}
