namespace Broadsheet.Tests.EndToEnd.Shapes;

/// <summary>For tests in which readers must be able to sign in.</summary>
public sealed class HostedSiteWithAudience : HostedDistributedSite
{
    protected override bool HasAudience => true;
}
