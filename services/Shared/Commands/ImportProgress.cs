using System.Globalization;

namespace Broadsheet.Commands;

/// <summary>Shows the progress of an import: a bar on a terminal, a line every two seconds in a log.</summary>
internal sealed class ImportProgress(int total, ImportOutput output, TimeProvider time)
{
    private const int Width = 30;
    private static readonly TimeSpan LineInterval = TimeSpan.FromSeconds(2);

    private readonly long started = time.GetTimestamp();
    private long lastShown;
    private int done;

    /// <summary>Files that were refused so far.</summary>
    public int Refused { get; private set; }

    /// <summary>Adds finished files.</summary>
    public void Add(int files, int refused)
    {
        done += files;
        Refused += refused;
        if (output.IsTerminal || lastShown == 0 || time.GetElapsedTime(lastShown) >= LineInterval)
            Show();
    }

    /// <summary>Shows the end.</summary>
    public void End()
    {
        Show();
        if (output.IsTerminal)
            output.Text.WriteLine();
    }

    /// <summary>The bar and its figures.</summary>
    internal static string FormatLine(int done, int total, int refused, TimeSpan elapsed)
    {
        var filled = total == 0 ? Width : (int)((long)done * Width / total);
        var rate = elapsed.TotalSeconds > 0 ? done / elapsed.TotalSeconds : 0;
        var left = rate > 0 ? $", {(total - done) / rate:0} s left" : "";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"[{new string('#', filled)}{new string('.', Width - filled)}] {done:N0} of {total:N0} files, "
                + $"{refused:N0} rejected, {rate:0} a second{left}"
        );
    }

    private void Show()
    {
        lastShown = time.GetTimestamp();
        var line = FormatLine(done, total, Refused, time.GetElapsedTime(started));
        if (output.IsTerminal)
            output.Text.Write($"\r{line}   ");
        else
            output.Text.WriteLine(line);
    }
}
