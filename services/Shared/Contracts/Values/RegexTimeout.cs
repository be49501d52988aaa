namespace Broadsheet.Contracts;

/// <summary>Settings that all regular expressions of the product share.</summary>
public static class RegexTimeout
{
    /// <summary>
    /// Time limit of a match. All expressions take milliseconds, so this only limits the harm of a mistake. It is long,
    /// because it counts real time, and a match may have to wait on a busy machine.
    /// </summary>
    public const int Milliseconds = 5_000;

    /// <summary>
    /// No time limit, for expressions that only get short texts, for which even the worst text takes milliseconds.
    /// Checking the time would take longer than the match.
    /// </summary>
    public const int None = -1;
}
