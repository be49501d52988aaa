using Broadsheet.Contracts;

namespace Broadsheet.Content.Pictures;

/// <summary>
/// The time for which each source's pictures have used a decoder in the current hour (UTC). This is the time that the
/// pictures of other sources have to wait.
/// </summary>
public sealed class DecodingBudget(TimeSpan perHour, TimeProvider time)
{
    private readonly Lock turn = new();
    private readonly Dictionary<string, TimeSpan> used = new(StringComparer.Ordinal);
    private long hour;

    /// <summary>Whether a source has used all of its time in this hour.</summary>
    public bool IsUsedUp(string source)
    {
        lock (turn)
        {
            BeginHour();
            return used.GetValueOrDefault(source) >= perHour;
        }
    }

    /// <summary>Adds time during which a source's picture used a decoder.</summary>
    public void Spend(string source, TimeSpan held)
    {
        lock (turn)
        {
            BeginHour();
            used[source] = used.GetValueOrDefault(source) + held;
        }
    }

    private void BeginHour()
    {
        var now = time.Now().ToUnixTimeSeconds() / 3600;
        if (now == hour)
            return;
        hour = now;
        used.Clear();
    }
}
