namespace Broadsheet.Api.Ops;

/// <summary>Puts the document around the content of an operators' page. Admin registers it.</summary>
public delegate SafeHtml OpsLayout(OpsRequest request, string title, SafeHtml content);
