namespace Broadsheet.Contracts;

/// <summary>Paths of the manual that the newsroom serves. Messages name them, so that their reader can follow.</summary>
public static class ManualUrl
{
    /// <summary>The index. The file <c>docs/editors/fronts.md</c> is below it, at <c>/editors/fronts</c>.</summary>
    public const string Root = "/newsroom/help";

    /// <summary>The folder of its screenshots.</summary>
    public const string Pictures = Root + "/images";

    /// <summary>The steps that delete the read model of an earlier release.</summary>
    public const string OldReadModel = Root + "/upgrading#delete-the-old-read-model";

    /// <summary>The runbook for a service that does not answer.</summary>
    public const string ServiceDown = Root + "/runbooks/machines#servicedown";

    /// <summary>The runbook for a broker that does not work.</summary>
    public const string BrokerDown = Root + "/runbooks/machines#brokerunreachable";

    /// <summary>The runbook for a missing or damaged database or folder.</summary>
    public const string LostData = Root + "/runbooks/lost-data";

    /// <summary>The runbook for a disk that is nearly full.</summary>
    public const string FullDisk = Root + "/runbooks/machines#disknearlyfull";
}
