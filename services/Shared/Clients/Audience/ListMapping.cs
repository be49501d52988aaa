namespace Broadsheet.Clients.Audience;

/// <summary>An administrator's decisions about a list. Only known names and values are read without one.</summary>
public sealed record ListMapping
{
    public string FileName { get; init; } = "";

    /// <summary>The status of every row, unless a column gives a stronger one.</summary>
    public RowStatus? FileStatus { get; init; }

    /// <summary>By the number of the column, from 0.</summary>
    public Dictionary<int, ColumnRole> Roles { get; init; } = [];

    public Dictionary<string, RowStatus> Values { get; init; } = [];

    /// <summary>Whether its subscribers get mail again although their address has bounced here.</summary>
    public bool RestoresBounced { get; init; }

    /// <summary>Whether it overrules the undated opt-outs of earlier lists.</summary>
    public bool ReplacesLists { get; init; }
}
