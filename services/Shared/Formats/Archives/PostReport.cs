using System.Text;
using Broadsheet.Contracts;

namespace Broadsheet.Formats.Archives;

/// <summary>Collects the findings of a post's conversion. They can make a post less public, never more.</summary>
internal sealed class PostReport
{
    private const int MaxNotes = 50;
    private const int MaxReasons = 5;
    private const int SampleLength = 160;

    private readonly List<Finding> reasons = [];
    private readonly List<ArchiveNote> notes = [];
    private readonly StringBuilder withheld = new();

    public ArchiveState State { get; private set; } = ArchiveState.Published;

    public bool IsPublic => State is ArchiveState.Published or ArchiveState.Scheduled;

    public Finding? Cause => Finding.Join(reasons);

    public IReadOnlyList<ArchiveNote> Notes => notes;

    public string? WithheldHtml => withheld.Length == 0 ? null : withheld.ToString();

    /// <summary>The names that have caused doubts.</summary>
    public List<UnknownName> UnknownNames { get; } = [];

    /// <summary>The access level that takes the place of a membership plugin; null to hold such a post.</summary>
    public string? RestrictTo { get; init; }

    /// <summary>The shortcodes, blocks and fields for which it is restricted to that level.</summary>
    public HashSet<string> Guards { get; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Ids of attachments that the post shows, and that the export lacks.</summary>
    public HashSet<long> MissingAttachments { get; } = [];

    /// <summary>Holds the post for review because of a name that an editor may declare harmless.</summary>
    public void Doubt(string name, string? html, Finding reason)
    {
        Hold(ArchiveState.Review, reason);
        if (UnknownNames.Count < MaxNotes && !UnknownNames.Exists(known => known.Name == name))
            UnknownNames.Add(new(name, html is null ? null : ArchiveHtml.ExtractStart(html, SampleLength)));
    }

    /// <summary>Reports an attachment that the export lacks, and another of its files may have.</summary>
    public void Miss(long attachment, string subject, Finding text)
    {
        MissingAttachments.Add(attachment);
        Lose(
            subject,
            text.Then(
                new Finding(
                    "import.severalFiles",
                    "If the export has several files, import the one with the media and then this one again."
                )
            )
        );
    }

    /// <summary>Notes something that needs no action.</summary>
    public void Mention(string subject, Finding text) => Add(new ArchiveNote(subject, text) { IsRoutine = true });

    public void Schedule() => State = IsPublic ? ArchiveState.Scheduled : State;

    /// <summary>Keeps the post from readers. The first state stays, unless it is a mere doubt.</summary>
    public void Hold(ArchiveState state, Finding reason)
    {
        if (IsPublic || State == ArchiveState.Review)
            State = state;
        if (reasons.Count < MaxReasons && !reasons.Contains(reason))
            reasons.Add(reason);
    }

    public void Warn(string subject, Finding text) => Add(new ArchiveNote(subject, text));

    public void Lose(string subject, Finding text) => Add(new ArchiveNote(subject, text, IsLoss: true));

    /// <summary>Keeps a passage for editors only.</summary>
    public void Withhold(string html, string subject, Finding text)
    {
        withheld.Append(html).Append('\n');
        Warn(subject, text);
    }

    /// <summary>Keeps the settings of an unknown shortcode or block that are sentences, and not ids or names.</summary>
    public void WithholdProse(IEnumerable<string> settings, string label)
    {
        foreach (
            var text in settings.Where(text =>
                text.Count(char.IsWhiteSpace) >= 5 || text.Count(letter => letter > '\u0E00') > 10
            )
        )
            Withhold(
                $"<div>{text}</div>",
                label,
                new Finding("import.settingText", $"The text in the settings of the {label} was kept for editors.")
            );
    }

    private void Add(ArchiveNote note)
    {
        if (notes.Count < MaxNotes && !notes.Contains(note))
            notes.Add(note);
    }
}
