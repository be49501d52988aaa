namespace Broadsheet.Contracts;

/// <summary>One effect of a change that its sender may not expect.</summary>
/// <param name="Detail">The effect in English sentences. Their wording may change.</param>
public sealed record ChangeNotice(string Detail)
{
    public const string PlanStopped = "planStopped";
    public const string FrontHeadlineOutdated = "frontHeadlineOutdated";
    public const string Embargoed = "embargoed";
    public const string AfterExpiry = "afterExpiry";
    public const string AheadOfOriginal = "aheadOfOriginal";

    /// <summary>
    /// Names the effect for programs: <c>planStopped</c> with the arguments <c>plan</c> and <c>time</c>,
    /// <c>frontHeadlineOutdated</c> with <c>front</c>, <c>embargoed</c> or <c>afterExpiry</c> with <c>time</c>, or
    /// <c>aheadOfOriginal</c>. Absent for the others.
    /// </summary>
    public string? Code { get; init; }

    /// <summary>The values that go with the code, by name. Times are RFC 3339.</summary>
    public IReadOnlyDictionary<string, string>? Arguments { get; init; }

    public ChangeNotice WithCode(string code, params (string Name, string Value)[] arguments) =>
        this with
        {
            Code = code,
            Arguments = arguments.ToDictionary(),
        };

    /// <summary>Adds notices without a code, leaving out those that are null. Null if there is none at all.</summary>
    public static IReadOnlyList<ChangeNotice>? Append(
        IEnumerable<ChangeNotice>? notices,
        params IEnumerable<string?> details
    )
    {
        List<ChangeNotice> all = [.. notices ?? [], .. details.OfType<string>().Select(one => new ChangeNotice(one))];
        return all.Count > 0 ? all : null;
    }

    /// <summary>The sentences of all notices; null if there is none.</summary>
    public static string? Join(IEnumerable<ChangeNotice>? notices) =>
        ChangeReport.JoinNotices(notices?.Select(notice => notice.Detail) ?? []);
}
