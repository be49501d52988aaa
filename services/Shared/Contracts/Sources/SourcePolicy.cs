namespace Broadsheet.Contracts;

/// <summary>The settings by which the items of a source, drop folder or key are judged.</summary>
/// <param name="Policy">
/// One of <see cref="Names"/>; null if nobody has chosen. All items then wait, except the API's own JSON and the saved
/// pages that a key sends.
/// </param>
/// <param name="Profile">One of <see cref="Profiles"/>; null if the format alone decides.</param>
public sealed record SourcePolicy(string? Policy = null, string? Profile = null)
{
    /// <summary>Items whose fields or words raise a doubt go to review.</summary>
    public const string ReviewDoubtful = "review-doubtful";

    /// <summary>Every article goes to review. Explicit kills still act at once.</summary>
    public const string ReviewAll = "review-all";

    /// <summary>Words are never taken for an embargo, a kill or an advisory.</summary>
    public const string ExplicitOnly = "explicit-only";

    public SenderKind Sender { get; init; }

    public static IReadOnlyList<string> Names { get; } = [ReviewDoubtful, ReviewAll, ExplicitOnly];

    /// <summary>The agencies whose conventions Formats knows, and <c>wire</c> for those that all share.</summary>
    public static IReadOnlyList<string> Profiles { get; } = ["afp", "ansa", "ap", "dpa", "reuters", "ritzau", "wire"];

    /// <summary>The problem of a name that does not exist; null if both are valid.</summary>
    public Problem? FindProblem() =>
        Policy is not null && !Names.Contains(Policy)
            ? new Problem($"policy: choose one of {string.Join(", ", Names)}, or leave it out.")
        : Profile is not null && !Profiles.Contains(Profile)
            ? new Problem($"profile: choose one of {string.Join(", ", Profiles)}, or leave it out.")
        : null;
}
