namespace Broadsheet.Ingestion.Access;

/// <summary>The scope that an endpoint requires, as its metadata.</summary>
internal sealed record RequiredScope(string Scope);
