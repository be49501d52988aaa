using System.Text;
using static System.FormattableString;

namespace Broadsheet.Transcoder.Plans;

/// <summary>
/// The chapters of a result. MP4 needs them in a row from 0, each with a title. ffmpeg would shift any others.
/// </summary>
internal sealed class ChapterList
{
    /// <summary>The name of <see cref="ToFile"/> beside the source.</summary>
    public const string FileName = "chapters.txt";

    private readonly SortedList<long, string> titlesByMillisecond = [];
    private readonly long end;

    /// <param name="chapters">The chapters of the source.</param>
    /// <param name="seconds">The length of the result, if known.</param>
    public ChapterList(IReadOnlyList<Probe.ProbedChapter> chapters, double? seconds)
    {
        if (chapters is [])
            return;
        end = ToMilliseconds(seconds ?? chapters.Max(chapter => Math.Max(chapter.StartTime + 1, chapter.EndTime)));
        foreach (var chapter in chapters.Where(chapter => ToMilliseconds(chapter.StartTime) < end))
            titlesByMillisecond.TryAdd(ToMilliseconds(chapter.StartTime), chapter.Tags.Values.FirstOrDefault(""));
        LeavesSomeOut = Count < chapters.Count;
        if (Count > 0)
            titlesByMillisecond.TryAdd(0, "");
    }

    public int Count => titlesByMillisecond.Count;

    /// <summary>Whether a chapter of the source begins after the end, or together with another.</summary>
    public bool LeavesSomeOut { get; }

    /// <summary>The chapters in the format ffmetadata.</summary>
    public string ToFile()
    {
        var file = new StringBuilder(";FFMETADATA1\n");
        foreach (var (chapter, next) in titlesByMillisecond.Zip(titlesByMillisecond.Keys.Skip(1).Append(end)))
        {
            file.Append(Invariant($"[CHAPTER]\nTIMEBASE=1/1000\nSTART={chapter.Key}\nEND={next}\ntitle="));
            // ffmpeg takes a line that ends with a backslash as continued, even if that is escaped.
            var title = chapter.Value.EndsWith('\\') ? chapter.Value + " " : chapter.Value;
            file.Append(title.ReplaceLineEndings(" ").Replace(@"\", @"\\", StringComparison.Ordinal)).Append('\n');
        }
        return file.ToString();
    }

    private static long ToMilliseconds(double seconds) => (long)Math.Round(Math.Max(0, seconds) * 1_000);
}
