namespace Broadsheet.Newsroom.Planning;

/// <summary>The move of something scheduled, which an editor has yet to confirm.</summary>
/// <param name="Entry">The entry at its present time.</param>
/// <param name="Day">Its new day.</param>
/// <param name="Time">Its new time.</param>
public sealed record PendingMove(CalendarEntry Entry, DateOnly Day, DateTimeOffset Time)
{
    /// <summary>The value that the confirmation sends back. It differs if either time has changed meanwhile.</summary>
    public string Token => $"{Entry.Time!.Value.ToUnixTimeMilliseconds()}-{Time.ToUnixTimeMilliseconds()}";
}
