- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Address, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: gateway }, fieldPaths: [spec.rules.0.host, spec.tls.0.hosts.0] }]

# Mirrors have the backend of the main Ingress.
- source: { kind: Ingress, name: gateway, fieldPath: spec.rules.0.http }
  targets: [{ select: { kind: Ingress, labelSelector: app.kubernetes.io/component=mirror }, fieldPaths: [spec.rules.0.http], options: { create: true } }]

# Two steps for each mirror. The first puts its URL before "/unused": "https://mirror.example//unused", or "//unused" if
# the setting is empty. The second takes the third part of that: "mirror.example", or "unused".
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Mirrors__0 }
  targets: [{ select: { kind: Ingress, name: mirror-0 }, fieldPaths: [spec.rules.0.host], options: { delimiter: /, index: -1 } }]
- source: { kind: Ingress, name: mirror-0, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: mirror-0 }, fieldPaths: &hosts [spec.rules.0.host, spec.tls.0.hosts.0, metadata.annotations.mirror], options: { create: true } }]
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Mirrors__1 }
  targets: [{ select: { kind: Ingress, name: mirror-1 }, fieldPaths: [spec.rules.0.host], options: { delimiter: /, index: -1 } }]
- source: { kind: Ingress, name: mirror-1, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: mirror-1 }, fieldPaths: *hosts, options: { create: true } }]
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Mirrors__2 }
  targets: [{ select: { kind: Ingress, name: mirror-2 }, fieldPaths: [spec.rules.0.host], options: { delimiter: /, index: -1 } }]
- source: { kind: Ingress, name: mirror-2, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: mirror-2 }, fieldPaths: *hosts, options: { create: true } }]
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Mirrors__3 }
  targets: [{ select: { kind: Ingress, name: mirror-3 }, fieldPaths: [spec.rules.0.host], options: { delimiter: /, index: -1 } }]
- source: { kind: Ingress, name: mirror-3, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: mirror-3 }, fieldPaths: *hosts, options: { create: true } }]
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Mirrors__4 }
  targets: [{ select: { kind: Ingress, name: mirror-4 }, fieldPaths: [spec.rules.0.host], options: { delimiter: /, index: -1 } }]
- source: { kind: Ingress, name: mirror-4, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: mirror-4 }, fieldPaths: *hosts, options: { create: true } }]
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Mirrors__5 }
  targets: [{ select: { kind: Ingress, name: mirror-5 }, fieldPaths: [spec.rules.0.host], options: { delimiter: /, index: -1 } }]
- source: { kind: Ingress, name: mirror-5, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: mirror-5 }, fieldPaths: *hosts, options: { create: true } }]
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Mirrors__6 }
  targets: [{ select: { kind: Ingress, name: mirror-6 }, fieldPaths: [spec.rules.0.host], options: { delimiter: /, index: -1 } }]
- source: { kind: Ingress, name: mirror-6, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: mirror-6 }, fieldPaths: *hosts, options: { create: true } }]
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Mirrors__7 }
  targets: [{ select: { kind: Ingress, name: mirror-7 }, fieldPaths: [spec.rules.0.host], options: { delimiter: /, index: -1 } }]
- source: { kind: Ingress, name: mirror-7, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: mirror-7 }, fieldPaths: *hosts, options: { create: true } }]
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Mirrors__8 }
  targets: [{ select: { kind: Ingress, name: mirror-8 }, fieldPaths: [spec.rules.0.host], options: { delimiter: /, index: -1 } }]
- source: { kind: Ingress, name: mirror-8, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: mirror-8 }, fieldPaths: *hosts, options: { create: true } }]
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__Mirrors__9 }
  targets: [{ select: { kind: Ingress, name: mirror-9 }, fieldPaths: [spec.rules.0.host], options: { delimiter: /, index: -1 } }]
- source: { kind: Ingress, name: mirror-9, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: mirror-9 }, fieldPaths: *hosts, options: { create: true } }]
- source: { kind: ConfigMap, name: settings, fieldPath: data.Site__NewsroomAddress }
  targets:
  - select: { kind: Ingress, name: newsroom }
    fieldPaths: [spec.rules.0.host]
    options: { delimiter: /, index: -1 }
- source: { kind: Ingress, name: newsroom, fieldPath: spec.rules.0.host, options: { delimiter: /, index: 2 } }
  targets: [{ select: { kind: Ingress, name: newsroom }, fieldPaths: *hosts, options: { create: true } }]
