namespace Broadsheet.Site.Pictures;

/// <summary>The shape that a picture is cut to.</summary>
public enum AspectRatio
{
    /// <summary>As it is.</summary>
    Original,

    /// <summary>16:9.</summary>
    Wide,

    /// <summary>4:3.</summary>
    Standard,

    /// <summary>1:1.</summary>
    Square,
}
