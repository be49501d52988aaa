using System.Diagnostics;

namespace Broadsheet.Commands;

/// <summary>
/// Shows the progress of long work on the error output: on a terminal one line that changes, otherwise a new line every
/// two seconds. Short work shows nothing.
/// </summary>
internal sealed class ProgressLine
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan TerminalInterval = TimeSpan.FromMilliseconds(100);

    private readonly Lock turn = new();
    private long last = Stopwatch.GetTimestamp();

    public void Show(string text)
    {
        lock (turn)
        {
            if (Stopwatch.GetElapsedTime(last) < (Console.IsErrorRedirected ? Interval : TerminalInterval))
                return;
            last = Stopwatch.GetTimestamp();
            if (Console.IsErrorRedirected)
                Console.Error.WriteLine(text);
            else
                Console.Error.Write($"\r{text}\e[K");
        }
    }

    /// <summary>Removes the line from a terminal.</summary>
    public void Clear()
    {
        if (!Console.IsErrorRedirected)
            Console.Error.Write("\r\e[K");
    }
}
