namespace Broadsheet.Newsroom.Planning;

/// <summary>The move of something scheduled, which an editor has yet to confirm.</summary>
/// <param name="Entry">The entry at its present time.</param>
/// <param name="Day">Its new day.</param>
/// <param name="Time">Its new time.</param>
public sealed record PendingMove(CalendarEntry Entry, DateOnly Day, DateTimeOffset Time)
{
    /// <summary>Whether it is a translation that would come out before its original.</summary>
    public bool IsAheadOfOriginal { get; init; }

    /// <summary>The value that the confirmation sends back. It differs if the outcome has changed meanwhile.</summary>
    public string Token => IsAheadOfOriginal ? Times + "-ahead" : Times;

    private string Times => $"{Entry.Time!.Value.ToUnixTimeMilliseconds()}-{Time.ToUnixTimeMilliseconds()}";
}
