using System.Collections.Concurrent;

namespace Broadsheet.Rendering.Branding;

/// <summary>
/// Reads the publication's files for one <see cref="PublicationProfile"/>. Each change of settings reads them again.
/// A file that was deleted or spoilt since the start must not take the running site down, so its last content stays.
/// </summary>
internal sealed class PublicationFiles
{
    private static readonly ConcurrentDictionary<(string Name, string? Path), object> LastRead = [];

    /// <summary>Error messages of the files that could not be used.</summary>
    public List<string> Problems { get; } = [];

    /// <summary>Reads a file or folder. Throws only if this process has never been able to read it.</summary>
    public T Read<T>(string name, string? path, Func<T> read)
        where T : class
    {
        try
        {
            return (T)(LastRead[(name, path)] = read());
        }
        catch (Exception exception)
            when (exception is InvalidDataException or IOException or UnauthorizedAccessException
                && LastRead.TryGetValue((name, path), out var last)
            )
        {
            Problems.Add(exception.Message);
            return (T)last;
        }
    }
}
