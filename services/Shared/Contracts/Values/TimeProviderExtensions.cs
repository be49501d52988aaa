namespace Broadsheet.Contracts;

/// <summary>Times in UTC and whole milliseconds, which every store can represent.</summary>
public static class TimeProviderExtensions
{
    /// <summary>The time now.</summary>
    public static DateTimeOffset Now(this TimeProvider time) => time.GetUtcNow().TruncateToMilliseconds();

    /// <summary>The same instant in UTC, cut to whole milliseconds.</summary>
    public static DateTimeOffset TruncateToMilliseconds(this DateTimeOffset instant) =>
        DateTimeOffset.FromUnixTimeMilliseconds(instant.ToUnixTimeMilliseconds());
}
