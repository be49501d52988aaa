namespace Broadsheet.Contracts;

/// <summary>The channels whose items a <see cref="SourcePolicy"/> judges.</summary>
public enum SenderKind
{
    /// <summary>A feed or an agency that is polled, or that delivers through a hub.</summary>
    Source,

    DropFolder,

    /// <summary>A client of the API.</summary>
    Key,
}
