using System.Globalization;
using Broadsheet.Contracts;

namespace Broadsheet.Publication.Library;

/// <summary>The parameters of a search in the media library.</summary>
internal sealed record MediaQuery(string Text, MediaKind? Kind, string? Filter, string? After, int Limit)
{
    public const string WithoutAlt = "no-alt";
    public const string RightsEnding = "rights-ending";
    public const string RightsEnded = "rights-ended";

    private const int MaxText = 200;
    private const int DefaultLimit = 50;
    private const int MaxLimit = 500;

    public static Result<MediaQuery> Parse(IQueryCollection query)
    {
        var (text, kindName, filter, limitText) = (Get("q") ?? "", Get("kind"), Get("filter"), Get("limit"));
        var kind = Enum.GetValues<MediaKind>()
            .Cast<MediaKind?>()
            .FirstOrDefault(one => string.Equals(one.ToString(), kindName, StringComparison.OrdinalIgnoreCase));
        var limit = DefaultLimit;
        if (text.Length > MaxText)
            return new Problem($"q: give at most {MaxText} characters.")
                .WithCode("tooLong", ("count", MaxText))
                .At("q");
        if (kindName is not null && kind is null)
            return new Problem("kind: give picture, video, audio or document.");
        if (filter is not (null or WithoutAlt or RightsEnding or RightsEnded))
            return new Problem($"filter: give {WithoutAlt}, {RightsEnding} or {RightsEnded}.");
        if (limitText is not null)
            if (!int.TryParse(limitText, CultureInfo.InvariantCulture, out limit) || limit is < 1 or > MaxLimit)
                return new Problem($"limit: give a number from 1 to {MaxLimit}.");
        if (Get("after") is { } after && (after.Length > MaxText || !after.All(char.IsAsciiLetterOrDigit)))
            return new Problem("after: give the field next of the previous response, or leave it out.");
        return new MediaQuery(text, kind, filter, Get("after"), limit);

        string? Get(string name) => query[name].ToString().Trim() is { Length: > 0 } value ? value : null;
    }
}
