namespace Broadsheet.Transcoder.Programs;

/// <summary>The paths of the two programs.</summary>
internal sealed record FfmpegInstallation(string Ffmpeg, string Ffprobe)
{
    /// <summary>Finds them at the given path of ffmpeg, or else on the PATH. Null if one is missing.</summary>
    public static FfmpegInstallation? Find(string? path)
    {
        var extension = OperatingSystem.IsWindows() ? ".exe" : "";
        var folders = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        var candidates = string.IsNullOrEmpty(path)
            ? folders.Where(Path.IsPathRooted).Select(folder => Path.Combine(folder, "ffmpeg" + extension))
            : [Path.GetFullPath(path)];
        return candidates
            .Select(ffmpeg => new FfmpegInstallation(
                ffmpeg,
                Path.Combine(Path.GetDirectoryName(ffmpeg) ?? "", "ffprobe" + extension)
            ))
            .FirstOrDefault(found => File.Exists(found.Ffmpeg) && File.Exists(found.Ffprobe));
    }
}
