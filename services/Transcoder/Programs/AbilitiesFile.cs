using Broadsheet.Hosting;
using Broadsheet.Hosting.Disk;
using Broadsheet.Transcoder.Plans;

namespace Broadsheet.Transcoder.Programs;

/// <summary>
/// Keeps ffmpeg's abilities between two starts, because asking for them runs five programs. The file only saves time,
/// so one that cannot be read or written is no error.
/// </summary>
internal sealed class AbilitiesFile(FfmpegInstallation installation, DataFolder data)
{
    private string FilePath => data.GetFilePath("ffmpeg-abilities.txt");

    /// <summary>Null if none are stored for the programs as they are now.</summary>
    public FfmpegAbilities? Read()
    {
        try
        {
            var lines = File.Exists(FilePath) ? File.ReadAllLines(FilePath) : [];
            // The fingerprint is the last line, so that a file that was cut short never counts.
            return lines.LastOrDefault() == CreateFingerprint() ? new(lines.SkipLast(1).ToHashSet()) : null;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    /// <summary>Stores the abilities, or forgets them for null.</summary>
    public void Write(FfmpegAbilities? abilities)
    {
        try
        {
            if (abilities is null)
                File.Delete(FilePath);
            else
                File.WriteAllLines(FilePath, [.. abilities.Names, CreateFingerprint()]);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // The next start asks ffmpeg again.
        }
    }

    // Another release may ask other questions.
    private string CreateFingerprint() =>
        $"{ProductVersion.Current} {Describe(installation.Ffmpeg)} {Describe(installation.Ffprobe)}";

    private static string Describe(string program)
    {
        var target = new FileInfo(File.ResolveLinkTarget(program, returnFinalTarget: true)?.FullName ?? program);
        return $"{target.FullName} {target.Length} {target.LastWriteTimeUtc.Ticks}";
    }
}
