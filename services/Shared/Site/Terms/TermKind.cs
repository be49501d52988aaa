namespace Broadsheet.Site.Terms;

/// <summary>The kinds of names under which articles are listed.</summary>
public enum TermKind
{
    Section,
    Topic,
    Author,
}
