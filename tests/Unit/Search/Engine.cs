namespace Broadsheet.Tests.Unit.Search;

/// <summary>The engines that pass the same tests.</summary>
public enum Engine
{
    Lucene,
    OpenSearch,
}
