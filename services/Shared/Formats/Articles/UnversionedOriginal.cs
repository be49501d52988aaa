using System.Text.Json;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Articles;

/// <summary>
/// Reads a <c>translationOf</c> that has an id but no usable version as a link to the first version. Ignoring it would
/// publish the translation of a restricted article in full.
/// </summary>
internal static class UnversionedOriginal
{
    public static ArticleRequest Apply(ArticleRequest sent)
    {
        if (sent.TranslationOf is { Version: < 1 } link && OriginalLink.IsId(link.Id))
            return sent with { TranslationOf = link with { Version = 1 } };

        var unreadable = (sent.Unknown ?? []).FirstOrDefault(field => IsNamed(field.Key, "translationOf"));
        var id = ReadId(unreadable.Value);
        if (id is null || !OriginalLink.IsId(id))
            return sent;
        return sent with
        {
            TranslationOf = new() { Id = id, Version = 1 },
            Unknown = sent.Unknown!.Where(field => field.Key != unreadable.Key).ToDictionary(),
        };
    }

    private static string? ReadId(JsonElement value) =>
        value.ValueKind switch
        {
            JsonValueKind.String => value.GetString(),
            JsonValueKind.Object => ReadId(
                value.EnumerateObject().FirstOrDefault(field => IsNamed(field.Name, "id")).Value
            ),
            _ => null,
        };

    private static bool IsNamed(string name, string expected) =>
        name.Equals(expected, StringComparison.OrdinalIgnoreCase);
}
