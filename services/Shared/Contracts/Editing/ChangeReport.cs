namespace Broadsheet.Contracts;

/// <summary>The effects of a change that its sender must be told.</summary>
public sealed record ChangeReport
{
    /// <summary>The reason why the change must not be accepted; null if it may.</summary>
    public Problem? Refusal { get; init; }

    /// <summary>Fields that a whole article leaves out, and which it empties; null if there are none.</summary>
    public IReadOnlyList<string>? Cleared { get; init; }

    /// <summary>Id of the plan that the change becomes; null if it is made at once.</summary>
    public string? Plan { get; init; }

    /// <summary>Effects that the sender may not expect, in sentences; null if there are none.</summary>
    public string? Notice
    {
        get => ChangeNotice.Join(Notices);
        init => Notices = ChangeNotice.Append(null, value);
    }

    /// <summary>The parts of <see cref="Notice"/>, one for each effect, with fields for programs.</summary>
    public IReadOnlyList<ChangeNotice>? Notices { get; init; }

    /// <summary>The ways in which the stored article differs from the sent one; null if there are none.</summary>
    public IReadOnlyList<string>? Changes { get; init; }

    /// <summary>Joins the notices that are not null; null if all are.</summary>
    public static string? JoinNotices(params IEnumerable<string?> notices) =>
        string.Join(' ', notices.OfType<string>()) is { Length: > 0 } joined ? joined : null;
}
