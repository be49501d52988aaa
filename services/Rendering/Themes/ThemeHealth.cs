using System.Collections.Concurrent;
using Broadsheet.Rendering.Templates;

namespace Broadsheet.Rendering.Themes;

/// <summary>
/// The failures of the active theme in this process. After three time-outs a template rests until <see cref="Resume"/>,
/// so that slow pages cannot take all threads.
/// </summary>
internal sealed partial class ThemeHealth(TimeProvider time, ILogger logger)
{
    private const int MaxTimeouts = 3;
    private static readonly TimeSpan ProblemLifetime = TimeSpan.FromDays(1);

    private readonly ConcurrentDictionary<string, int> timeouts = new();
    private volatile LastFailure? last;
    private int failures;

    public bool IsSuspended(string template) => timeouts.GetValueOrDefault(template) >= MaxTimeouts;

    /// <summary>The last failure as a sentence for administrators; null if there was none for a day.</summary>
    public string? Problem =>
        last is { } known && time.GetUtcNow() - known.Time < ProblemLifetime ? known.Problem : null;

    public void ReportFailure(TemplateException exception, string template, string? path)
    {
        if (exception.IsTimeout)
            timeouts.AddOrUpdate(template, 1, (_, count) => count + 1);
        var pages = IsSuspended(template)
            ? $"all {template} pages for up to a minute"
            : path ?? $"a page of the {template} template";
        var problem = $"Readers got the built-in design on {pages}. {exception.Message}";
        last = new(problem, time.GetUtcNow());
        if (Interlocked.Increment(ref failures) == 1)
            Log.Failed(logger, problem);
    }

    /// <summary>Gives the theme another chance. Returns whether it has failed since the last one.</summary>
    public bool Resume()
    {
        timeouts.Clear();
        return Interlocked.Exchange(ref failures, 0) > 0;
    }

    private sealed record LastFailure(string Problem, DateTimeOffset Time);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "The theme failed: {Problem}")]
        public static partial void Failed(ILogger logger, string problem);
    }
}
