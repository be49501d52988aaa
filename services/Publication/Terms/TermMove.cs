using Broadsheet.Contracts;
using Broadsheet.Hosting.Backup;
using Broadsheet.Site.Terms;
using Broadsheet.Stores.Documents;

namespace Broadsheet.Publication.Terms;

/// <summary>The job that gives the articles of a renamed or merged term their new names.</summary>
internal sealed record TermMove : ExtensibleRecord, IDocument
{
    public static readonly DocumentField<TermMove, string?> ByLease = new(move => move.Lease);

    public static readonly DocumentSchema<TermMove> Schema = new("term_moves") { Holds = HeldData.None };

    /// <summary>See <see cref="CreateId"/>.</summary>
    public required string Id { get; init; }

    public required TermKind Kind { get; init; }

    public required IReadOnlyList<string> From { get; init; }

    /// <summary>The names that it was ordered with. Articles get today's.</summary>
    public required IReadOnlyList<string> To { get; init; }

    /// <summary>Number of published articles at the start.</summary>
    public int Total { get; init; }

    public int Moved { get; init; }

    public int Checked { get; init; }

    /// <summary>Storage's place in its articles; null at the start.</summary>
    public string? Cursor { get; init; }

    /// <summary>Time of the next step. A process that takes a step puts it off, so that no other repeats it.</summary>
    public required DateTimeOffset DueAt { get; init; }

    /// <summary>Identifies the step that is being taken.</summary>
    public string? Lease { get; init; }

    /// <summary>Whether all articles were moved. One more look follows, for those that a late process stored.</summary>
    public bool IsFinished { get; init; }

    /// <summary>The reason why the last step failed.</summary>
    public string? Problem { get; init; }

    public static string CreateId(TermKind kind, string key) => $"{Term.GetRecordKind(kind)}/{key}";

    public TermMoveReport ToReport() =>
        new(TermSet.Describe(From), TermSet.Describe(To), Moved, Math.Max(Total, Moved), Checked, Problem);
}
