namespace Broadsheet.Commands.Diagnosis;

/// <summary>The facts about a site, for <see cref="TroubleFinder"/>.</summary>
internal sealed record SiteFacts
{
    /// <summary>The address at which the site was asked.</summary>
    public required Uri Address { get; init; }

    /// <summary>Whether the site was asked from inside, at a URL that readers need not use.</summary>
    public bool IsInternal { get; init; }

    /// <summary>The data folder if it shows that its site is not running, else null.</summary>
    public string? StoppedFolder { get; init; }

    /// <summary>Whether the site rejected the host name of <see cref="Address"/>.</summary>
    public bool HostRejected { get; init; }

    /// <summary>The time on this machine.</summary>
    public required DateTimeOffset Now { get; init; }

    /// <summary>Version of the command line.</summary>
    public required string ToolVersion { get; init; }

    /// <summary>The error if nothing answered at the address.</summary>
    public string? ConnectionError { get; init; }

    /// <summary>The reason why the site's last start on this machine failed; null if it did not.</summary>
    public string? StartFailure { get; init; }

    /// <summary>Free space of the data folder, as the command measured it; null if it knows no folder.</summary>
    public long? LocalFreeBytes { get; init; }

    /// <summary>Whether another program answered.</summary>
    public bool AnsweredByOther { get; init; }

    /// <summary>Whether the site refused the API key.</summary>
    public bool KeyRefused { get; init; }

    /// <summary>Whether the gateway and Ingestion have different service tokens.</summary>
    public bool TokenRefused { get; init; }

    /// <summary>The sentence with which the API refused to tell the site's state; null if it did not.</summary>
    public string? ApiProblem { get; init; }

    /// <summary>The file with the API key if other users of this machine can read it, else null.</summary>
    public string? OpenKeyFile { get; init; }

    /// <summary>The state of the process that answers readers; null if it did not answer.</summary>
    public ServiceState? Gateway { get; init; }

    /// <summary>The state of all services; null if the API did not answer.</summary>
    public SiteState? Status { get; init; }

    /// <summary>Ids of some articles that search finds, but Storage does not have.</summary>
    public IReadOnlyList<string> StrayHits { get; init; } = [];

    /// <summary>End of the site's certificate, for an https address.</summary>
    public DateTimeOffset? CertificateEnds { get; init; }

    /// <summary>The reason why a browser would refuse the certificate; null if it would not.</summary>
    public string? CertificateError { get; init; }

    /// <summary>The folder of backups, if one was given.</summary>
    public string? BackupFolder { get; init; }

    /// <summary>Start of the backup in it; null if there is none.</summary>
    public DateTimeOffset? LastBackup { get; init; }
}
