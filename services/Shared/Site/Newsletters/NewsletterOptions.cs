using System.Text.Json.Serialization;
using Broadsheet.Contracts;
using Broadsheet.Site.Settings;

namespace Broadsheet.Site.Newsletters;

/// <summary>
/// A mailing list to which readers can subscribe. Its id can have <see cref="MaxId"/> characters, its name
/// <see cref="MaxName"/> and its description <see cref="MaxDescription"/>. By default a digest goes out at 7 o'clock,
/// and a weekly one on Friday.
/// </summary>
public sealed class NewsletterOptions
{
    internal const int MaxId = 40;
    private const int MaxName = 120;
    private const int MaxDescription = 300;

    /// <summary>Names it in subscriptions, so it must never change: lower-case letters, digits and hyphens.</summary>
    public string Id { get; set; } = "";

    /// <summary>The name that readers see.</summary>
    public string Name { get; set; } = "";

    /// <summary>One sentence that says what readers will get.</summary>
    public string? Description { get; set; }

    /// <summary>Language of its edition; by default the first.</summary>
    public string? Language { get; set; }

    /// <summary>Whether it sends the new stories by itself: <c>None</c>, <c>Daily</c> or <c>Weekly</c>.</summary>
    public DigestFrequency Digest { get; set; }

    /// <summary>Hour of the digest in the publication's time zone, from 0 to 23.</summary>
    public int Hour { get; set; } = 7;

    /// <summary>Day of a weekly digest, such as <c>Friday</c>.</summary>
    [JsonConverter(typeof(JsonStringEnumConverter<DayOfWeek>))]
    public DayOfWeek Day { get; set; } = DayOfWeek.Friday;

    /// <summary>The sender and logo of its mail, if they differ from the edition's.</summary>
    public MailIdentity? Mail { get; set; }

    /// <summary>Whether its mail links to the working mirrors, for readers who cannot reach the site.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool NamesMirrors { get; set; }

    /// <summary>The first fault of a list, with the number of its entry; null if there is none.</summary>
    public static Problem? FindProblem(IReadOnlyList<NewsletterOptions> newsletters) =>
        newsletters
            .Select((entry, at) => Check(entry, newsletters.Take(at))?.InEntry(at))
            .FirstOrDefault(problem => problem is not null);

    /// <summary>Checks the fields that newsletters and tiers have in common.</summary>
    internal static Problem? CheckLabels(string? id, string? name, string? description, string exampleId)
    {
        if (string.IsNullOrWhiteSpace(name) || !IsLine(name, MaxName))
            return new Problem($"give it a name of at most {MaxName} characters, on one line.")
                .WithCode("length", ("count", MaxName))
                .At("name");
        if (id is not { Length: > 0 and <= MaxId } || !id.All(IsIdCharacter))
            return new Problem(
                $"give it an id of at most {MaxId} lower-case letters, digits and hyphens, such as {exampleId}."
            )
                .WithCode("identifier", ("count", MaxId))
                .At("id");
        return IsLine(description ?? "", MaxDescription)
            ? null
            : new Problem($"shorten its description to one line of {MaxDescription} characters.")
                .WithCode("line", ("count", MaxDescription))
                .At("description");
    }

    private static Problem? Check(NewsletterOptions? entry, IEnumerable<NewsletterOptions> earlier)
    {
        if (entry is null)
            return new Problem("give an object.");
        if (CheckLabels(entry.Id, entry.Name, entry.Description, "morning") is { } problem)
            return problem;
        if (earlier.Any(other => other?.Id == entry.Id))
            return new Problem($"another newsletter has the id {entry.Id}.")
                .WithCode("taken", ("value", entry.Id))
                .At("id");
        if (entry.Language is not null && !SiteOptions.IsLanguageTag(entry.Language))
            return new Problem("give the language as a BCP 47 tag like en or fa.").WithCode("language").At("language");
        return entry.Hour is < 0 or > 23 || !Enum.IsDefined(entry.Digest) || !Enum.IsDefined(entry.Day)
            ? new Problem("give a digest of None, Daily or Weekly, an hour from 0 to 23, and a day such as Friday.")
                .WithCode("range", ("minimum", 0), ("maximum", 23))
                .At("hour")
            : entry.Mail?.FindProblem()?.At("mail");
    }

    private static bool IsIdCharacter(char sign) =>
        char.IsAsciiLetterLower(sign) || char.IsAsciiDigit(sign) || sign == '-';

    private static bool IsLine(string text, int limit) => text.Length <= limit && !text.Any(char.IsControl);
}
