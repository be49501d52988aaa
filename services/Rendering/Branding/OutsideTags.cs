using System.Security.Cryptography;
using System.Text;
using Broadsheet.Site;
using Broadsheet.Site.Settings;

namespace Broadsheet.Rendering.Branding;

/// <summary>The elements that the publication has pasted from other services.</summary>
internal sealed class OutsideTags
{
    public OutsideTags(SiteOptions site)
    {
        Verification = SafeHtml.Join(
            (PastedTags.ReadVerification(site.Verification) ?? []).Select(tag =>
                SafeHtml.Format($"<meta name=\"{tag.Name}\" content=\"{tag.Content}\">\n")
            )
        );
        // On the newsroom's origin, a script could act as an editor who is signed in.
        if (site.NewsroomAddress is null || PastedTags.ReadScripts(site.Analytics) is not [_, ..] scripts)
            return;
        var origin = new Uri(site.Address);
        Analytics = SafeHtml.Format(
            $"<template data-origin=\"{GetOrigin(origin)}\">{scripts.Select(Write)}</template>\n"
        );
        Hosts =
        [
            .. scripts
                .Select(script => script.Source)
                .OfType<Uri>()
                .Select(GetOrigin)
                .Union(site.AnalyticsHosts.Select(host => "https://" + host)),
        ];
        Hashes =
        [
            .. scripts
                .Where(script => script.Source is null)
                .Select(script =>
                    "sha256-" + Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(script.Code)))
                ),
        ];
    }

    /// <summary>The <c>meta</c> elements for home pages.</summary>
    public SafeHtml Verification { get; }

    /// <summary>The scripts in a template, which the site's own script starts at the main URL only.</summary>
    public SafeHtml Analytics { get; }

    /// <summary>The origins that the Content-Security-Policy must allow for them.</summary>
    public IReadOnlyList<string> Hosts { get; } = [];

    /// <summary>The hashes of the inline ones.</summary>
    public IReadOnlyList<string> Hashes { get; } = [];

    private static string GetOrigin(Uri url) =>
        $"{url.Scheme}://{url.IdnHost}{(url.IsDefaultPort ? "" : $":{url.Port}")}";

    private static SafeHtml Write(PastedScript script)
    {
        var attributes = script.Attributes.Select(attribute =>
            SafeHtml.Format($" {SafeHtml.FromTrusted(attribute.Key)}=\"{attribute.Value}\"")
        );
        return SafeHtml.Format(
            $"<script{SafeHtml.Attribute("src", script.Source?.AbsoluteUri)}{attributes}>"
                + $"{SafeHtml.FromTrusted(script.Code)}</script>"
        );
    }
}
