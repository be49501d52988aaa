using Broadsheet.Contracts;
using Broadsheet.Site.Urls;

namespace Broadsheet.Site.Settings;

/// <summary>
/// A live channel: the HLS stream of the broadcaster's own streaming server. It has 1 to <see cref="MaxStreams"/>
/// streams, and each text is one line of at most <see cref="MaxText"/> characters.
/// </summary>
public sealed class ChannelOptions
{
    /// <summary>Begins the paths of channels' pages within an edition. No slug has an underscore.</summary>
    public const string Segment = "_live";

    private const int MaxStreams = 5;
    private const int MaxText = 500;
    private const int MaxUrl = 2_000;

    /// <summary>Its permanent name in URLs and feeds, such as <c>news</c>.</summary>
    public string Id { get; set; } = "";

    /// <summary>The name that readers see.</summary>
    public string Name { get; set; } = "";

    /// <summary>The language of its edition; by default the first edition's.</summary>
    public string? Language { get; set; }

    /// <summary>One sentence about it.</summary>
    public string? Description { get; set; }

    /// <summary>The URL of its HLS playlist, followed by alternatives that the player tries in turn.</summary>
    public List<string> Streams { get; set; } = [];

    /// <summary>The text that readers get when no stream plays.</summary>
    public string? OffAirMessage { get; set; }

    /// <summary>The first fault of a list of channels; null if there is none.</summary>
    public static Problem? FindProblem(IReadOnlyList<ChannelOptions> channels)
    {
        foreach (var (place, channel) in channels.Index())
        {
            var isRepeated = channels.Take(place).Any(other => other.Id == channel.Id);
            var problem = channel.FindOwnProblem() ?? (isRepeated ? new Problem("another channel has this id.") : null);
            if (problem is not null)
                return problem.InEntry(place);
        }
        return null;
    }

    /// <summary>The segment of its edition; empty for the first one.</summary>
    public string FindEdition(SiteOptions site) => site.EditionFor(Language ?? site.Language)?.Segment ?? "";

    /// <summary>The encoded path of its page.</summary>
    public string GetPath(SiteOptions site) =>
        $"/{FindEdition(site)}/{Segment}/{Uri.EscapeDataString(Id)}".Replace("//", "/", StringComparison.Ordinal);

    private Problem? FindOwnProblem()
    {
        if (string.IsNullOrWhiteSpace(Name))
            return new Problem("give the name that readers see.").WithCode("required").At("name");
        if (
            new[] { Name, Description, OffAirMessage }.Any(text =>
                text is not null && (text.Length > MaxText || text.Any(char.IsControl))
            )
        )
            return new Problem($"give each text as one line of at most {MaxText} characters.").WithCode(
                "tooLong",
                ("count", MaxText)
            );
        if (Id.Length == 0 || Slug.Create(Id) != Id)
            return new Problem("give an id of lower-case letters, digits and hyphens, like news.");
        if (Language is not null && !SiteOptions.IsLanguageTag(Language))
            return new Problem("give the language of its edition as a BCP 47 tag like en or fa.")
                .WithCode("language")
                .At("language");
        if (Streams.Count is 0 or > MaxStreams)
            return new Problem($"give the URL of its HLS playlist, and at most {MaxStreams - 1} alternatives.")
                .WithCode("settings.streams", ("count", MaxStreams))
                .At("streams");
        return Streams.TrueForAll(IsStream)
            ? null
            : new Problem(
                "give each stream as the URL of an HLS playlist, like https://tv.example/live.m3u8. "
                    + "Browsers play neither RTMP nor SRT, and no URL with a password."
            )
                .WithCode("settings.streams", ("count", MaxStreams))
                .At("streams");
    }

    private static bool IsStream(string? url) =>
        url is { Length: <= MaxUrl }
        && !url.Any(sign => char.IsWhiteSpace(sign) || char.IsControl(sign))
        && Uri.TryCreate(url, UriKind.Absolute, out var parsed)
        && parsed is { Scheme: "http" or "https", UserInfo: "" };
}
