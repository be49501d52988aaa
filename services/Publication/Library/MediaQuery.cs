using System.Globalization;
using Broadsheet.Clients.Ingestion;
using Broadsheet.Contracts;

namespace Broadsheet.Publication.Library;

/// <summary>The parameters of a search in the media library.</summary>
internal sealed record MediaQuery(string Text, MediaKind? Kind, string? Filter, string? After, int Limit)
{
    public const string WithoutAlt = "no-alt";
    public const string RightsEnding = "rights-ending";
    public const string RightsEnded = "rights-ended";

    private const int MaxText = 200;

    public static Result<MediaQuery> Parse(IQueryCollection query, string? after, int limit)
    {
        var text = Get("q") ?? "";
        var kindName = Get("kind");
        var filter = Get("filter");
        var kind = Enum.GetValues<MediaKind>()
            .Cast<MediaKind?>()
            .FirstOrDefault(one => string.Equals(one.ToString(), kindName, StringComparison.OrdinalIgnoreCase));

        if (text.Length > MaxText)
            return new Problem($"q: give at most {MaxText} characters.")
                .WithCode("tooLong", ("count", MaxText))
                .At("q");
        if (kindName is not null && kind is null)
            return new Problem("kind: give picture, video, audio or document.");
        if (filter is not (null or WithoutAlt or RightsEnding or RightsEnded))
            return new Problem($"filter: give {WithoutAlt}, {RightsEnding} or {RightsEnded}.");
        return new MediaQuery(text, kind, filter, after, limit);

        string? Get(string name) => query[name].ToString().Trim() is { Length: > 0 } value ? value : null;
    }
}
