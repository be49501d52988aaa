namespace Broadsheet.Contracts;

/// <summary>Paths of the manual that the newsroom serves. Messages name them, so that their reader can follow.</summary>
public static class ManualUrl
{
    /// <summary>The index. The file <c>docs/editors/fronts.md</c> is below it, at <c>/editors/fronts</c>.</summary>
    public const string Root = "/newsroom/help";

    /// <summary>The runbook for a missing or damaged database or folder.</summary>
    public const string LostData = Root + "/runbooks/lost-data";

    /// <summary>The runbook for a disk that is nearly full.</summary>
    public const string FullDisk = Root + "/runbooks/machines#disknearlyfull";
}
