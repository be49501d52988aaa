namespace Broadsheet.Web;

/// <summary>
/// Response headers with which Ingestion hands an operators' page to Newsroom. Each value is percent-encoded.
/// </summary>
public static class OpsHeaders
{
    /// <summary>The title of the page. The body is its content, without a document around it.</summary>
    public const string Title = "Ops-Title";

    /// <summary>The act that a form has done, like <c>source.added</c>, for the audit log.</summary>
    public const string Act = "Ops-Act";

    /// <summary>The name of the thing that was acted on.</summary>
    public const string Subject = "Ops-Subject";
}
