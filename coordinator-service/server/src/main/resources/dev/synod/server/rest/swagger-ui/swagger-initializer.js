// All addresses are relative, since a proxy may add a prefix.
window.onload = async () => {
  const api = await (await fetch('../v1/openapi.json')).json();
  SwaggerUIBundle({
    spec: { ...api, servers: [{ url: new URL('..', location.href).href }] },
    dom_id: '#swagger-ui',
    deepLinking: true,
    validatorUrl: null, // do not call the public validator
  });
};
