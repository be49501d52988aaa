namespace Broadsheet.Commands.Backup.Targets;

/// <summary>Stores the files of a backup. Names are relative, with forward slashes.</summary>
internal interface IBackupTarget
{
    /// <summary>Whether reading costs time and fees, so that a run trusts the list of files instead.</summary>
    bool IsRemote { get; }

    /// <summary>The path or URL of a file, for messages.</summary>
    string Locate(string name);

    /// <summary>The content of a file, or null if it is missing.</summary>
    Task<byte[]?> ReadAsync(string name, CancellationToken cancellation);

    /// <summary>Writes a file. It appears whole or not at all.</summary>
    Task WriteAsync(string name, byte[] content, CancellationToken cancellation);

    Task DeleteAsync(string name, CancellationToken cancellation);

    /// <summary>The files in a folder and in its direct subfolders; deeper ones may be listed too.</summary>
    Task<List<TargetFile>> ListAsync(string folder, CancellationToken cancellation);

    /// <summary>Keeps other backups out until it is disposed: one would delete the new files of the other.</summary>
    Task<IAsyncDisposable> LockAsync(CancellationToken cancellation);
}
